# A set that PySyncObj replicates on three nodes. Build the image first: ../build-image pysyncobj VERSION
x-node: &node
  image: faultline/published-pysyncobj:${VERSION:-0.3.15}
  pull_policy: never
  volumes: [/data]
services:
  a: {<<: *node, command: a b c}
  b: {<<: *node, command: b a c}
  c: {<<: *node, command: c a b}
x-faultline:
  port: 8000
  peer-ports: 4321
  leader: {url: "http://{host}:{port}/leader", holds: "true"}
  data: /data
  client:
    set:
      add: PUT /elements/{value}
      read: GET /elements
