# One CouchDB node, tested through its HTTP API with a login and document revisions. Run ./build-image first.
#   BATCH=ok  CouchDB acknowledges a write before it has stored it, and drops it later if its revision is outdated.
services:
  db:
    image: faultline/example-couchdb
    command: couchdb
    volumes: [/data]
    configs: [{source: settings, target: /opt/conda/lib/couchdb/etc/default.d/test.ini}]
configs:
  settings:
    # Sessions last only five seconds, so clients have to log in again during a test.
    content: |
      [couchdb]
      single_node = true
      database_dir = /data
      view_index_dir = /data
      [chttpd]
      bind_address = 0.0.0.0
      [chttpd_auth]
      timeout = 5
      [admins]
      admin = ${COUCHDB_PASSWORD:-relax-and-test}
x-faultline:
  port: 5984
  data: /data
  once: curl --fail --silent --retry 20 --retry-all-errors -u admin:${COUCHDB_PASSWORD:-relax-and-test} -X PUT localhost:5984/test
  user: admin
  password: ${COUCHDB_PASSWORD:-relax-and-test}
  client:
    login:
      request: 'POST /_session {"name": {user}, "password": {password}}'
      capture: {session: cookie AuthSession}
    headers: {Cookie: "AuthSession={session}"}
    register:
      read: {request: "GET /test/{key}", result: /value, absent: 404 /reason=missing, capture: {rev: /_rev}}
      write: &put
        request: 'PUT /test/{key}?batch=${BATCH:-no} {"_rev": {rev}, "value": {value}}'
        ok: [201, 202]
        rejected: 409
      cas: *put
