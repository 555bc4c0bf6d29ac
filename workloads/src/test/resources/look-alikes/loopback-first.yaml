# As in MongoDB's image, a temporary server on 127.0.0.1 does the first set-up, on the real port.
name: look-alike-loopback-first
services:
  store:
    build: {context: image, target: alpine, args: [BASE]}
    command: [sh, -c, "if [ ! -f /data/items ]; then LOCAL=1 timeout 10 store; sleep 3; fi; exec store"]
  seed:
    build: {context: image, target: alpine, args: [BASE]}
    command: wget -q -O /dev/null http://store:8080/ready
x-faultline:
  port: 8080
  data: /data
  once: {service: seed}
  nodes: [store]
  client:
    set:
      add: POST /items/{value}
      read: {request: GET /items, result: "$[*]"}
