# A store that tests how crash images are built and judged. server.py describes its modes. The image of sqlite has Python.
services:
  db:
    build:
      context: ../sqlite
      args: {BASE: "${BASE:-debian:bookworm-slim}"}
    command: [python3, /server.py, "${MODE:-correct}"]
    volumes: ["./server.py:/server.py:ro"]
x-faultline:
  port: 8080
  data: /data
  client:
    set: {add: "POST /{value}", read: GET /}
