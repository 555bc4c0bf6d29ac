# A set and registers in lsm-db. Build the image first: ../build-image lsm-db VERSION
services:
  db:
    image: faultline/published-lsm-db:${VERSION:-0.7.3}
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
