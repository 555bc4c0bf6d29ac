# A set and registers in goleveldb. Build the image first: ../build-image goleveldb VERSION
services:
  db:
    image: faultline/published-goleveldb:${VERSION:-1.0.0}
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
