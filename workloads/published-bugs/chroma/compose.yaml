# One Chroma server. Build the image first: ../build-image chroma VERSION
# SYNC_THRESHOLD is the number of writes between two saves of the vector index. Its default is Chroma's own.
services:
  db:
    image: faultline/published-chroma:${VERSION:-1.5.9}
    pull_policy: never
    command: [run, --path, /data, --host, 0.0.0.0, --port, "8000"]
    environment: {RUST_LOG: warn, NO_COLOR: "1", ANONYMIZED_TELEMETRY: "False"}
    volumes: [/data]
x-faultline:
  port: 8000
  data: /data
  client:
    url: http://{host}:{port}/api/v2/tenants/default_tenant/databases/default_database
    # This request creates the collection and captures its ID. A lost collection is created again, and is then empty.
    login:
      request: 'POST /collections {"name": "faultline", "get_or_create": true, "configuration": {"hnsw": {"sync_threshold": ${SYNC_THRESHOLD:-1000} } } }'
      capture: {collection: /id}
      expired: 404
    set:
      add: 'POST /collections/{collection}/add {"ids": ["{value}"], "embeddings": [[{value}, 1]]}'
      read: {request: 'POST /collections/{collection}/get {"include": ["embeddings"]}', result: "$.embeddings[*][0]"}
  guarantees:
    workloads: [set]
    variables: {SYNC_THRESHOLD: [20, 100]}
