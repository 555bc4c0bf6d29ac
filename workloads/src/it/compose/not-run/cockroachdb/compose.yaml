# NOT RUN BY US: written from the product's documentation. See ../README.md.
# Three nodes without TLS, reached by PostgreSQL's driver. No health check: a node is not ready before init, which waits for all nodes.
x-node: &node
  image: cockroachdb/cockroach:${VERSION:-v25.3.2}
  entrypoint: /cockroach/cockroach start --insecure --listen-addr=:26357 --sql-addr=:26257 --join=a:26357,b:26357,c:26357
services:
  a: {<<: *node, command: "--advertise-addr=a:26357"}
  b: {<<: *node, command: "--advertise-addr=b:26357"}
  c: {<<: *node, command: "--advertise-addr=c:26357"}
x-faultline:
  client: jdbc:postgresql://{host}:{port}/defaultdb?user=root&sslmode=disable
  port: 26257
  peer-ports: 26357
  once: [/cockroach/cockroach, init, --insecure, "--host=localhost:26357"]
  data: /cockroach/cockroach-data
