# NOT RUN BY US: written from the product's documentation. See ../README.md.
# Three nodes, each with a store and a member of the placement driver (PD). Clients learn from PD whom to dial, and know no names of
# services: so both tell their address.
x-node: &node
  build: {context: ., args: {VERSION: "${VERSION:-v8.5.0}"}}
  ulimits: {nofile: 262144}
  entrypoint: [bash, -c]
  command:
    - |
      read -r ip _ < <(getent ahostsv4 $$NAME)
      /pd-server --name=$$NAME --data-dir=/data/pd --client-urls=http://0.0.0.0:2379 --advertise-client-urls=http://$$ip:2379 \
        --peer-urls=http://0.0.0.0:2380 --advertise-peer-urls=http://$$NAME:2380 \
        --initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380 &
      exec /tikv-server --addr=0.0.0.0:20160 --advertise-addr=$$ip:20160 --data-dir=/data/tikv --pd=a:2379,b:2379,c:2379
  healthcheck:
    test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/20160"]
  volumes: [/data]
services:
  a: {<<: *node, environment: {NAME: a}}
  b: {<<: *node, environment: {NAME: b}}
  c: {<<: *node, environment: {NAME: c}}
x-faultline:
  client: [./client.py, "{host}", "{port}"]
  workloads: register
  port: 2379
  peer-ports: [2380, 20160]
  data: /data
