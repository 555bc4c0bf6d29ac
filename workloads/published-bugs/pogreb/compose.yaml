# A set and registers in Pogreb. Build the image first: ../build-image pogreb VERSION
services:
  db:
    image: faultline/published-pogreb:${VERSION:-0.10.2}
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
