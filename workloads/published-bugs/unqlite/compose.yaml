# A set and registers in UnQLite. Build the image first: ../build-image unqlite VERSION
services:
  db:
    image: faultline/published-unqlite:${VERSION:-1.2.0}
    pull_policy: never
    volumes: [/data]
x-faultline:
  port: 8000
  data: /data
  client:
    set:
      add: PUT /keys/s{value}/{value}
      read: GET /values/s
    register:
      write: PUT /keys/r{key}/{value}
      read: {request: "GET /keys/r{key}", absent: 404}
      delete: DELETE /keys/r{key}
