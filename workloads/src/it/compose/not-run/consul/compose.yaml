# NOT RUN BY US: written from the product's documentation. See ../README.md.
# Three servers and their key-value store. READS=stale reads what a server has, old or not.
x-server: &server
  image: hashicorp/consul:${VERSION:-1.21}
  command: agent -server -bootstrap-expect=3 -client=0.0.0.0 -retry-join=a -retry-join=b -retry-join=c
  healthcheck:
    test: [CMD, consul, operator, raft, list-peers]
services: {a: *server, b: *server, c: *server}
x-faultline:
  client: [./client.py, "{host}", "{port}"]
  workloads: register
  port: 8500
  peer-ports: 8300
  leader: consul info | grep -q 'leader = true'
  data: /consul/data
