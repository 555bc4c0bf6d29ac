# Three Consul servers, tested through the HTTP API of their key-value store. Run ./build-image first.
#   READS=stale  Each server answers from its own copy, so a partitioned server returns old values.
# Consul's conditional write compares the key's ModifyIndex, which a read of one key returns in a header.
x-server: &server
  image: faultline/example-consul
  command: >-
    consul agent -server -bootstrap-expect=3 -data-dir=/data -client=0.0.0.0
    -retry-join=a -retry-join=b -retry-join=c -retry-interval=1s
    -hcl=disable_update_check=true -hcl=performance{raft_multiplier=1}
  volumes: [/data]
services: {a: *server, b: *server, c: *server}
x-faultline:
  port: 8500
  peer-ports: [8300, 8301, 8302]
  leader: {url: "http://{host}:8500/v1/agent/self", holds: '"leader":"true"'}
  once: until consul operator raft list-peers; do sleep 0.2; done
  data: /data
  client:
    register:
      read:
        request: GET /v1/kv/faultline/{key}?raw&${READS:-consistent}
        absent: 404
        capture: {index: header X-Consul-Index}
      write: {request: "PUT /v1/kv/faultline/{key} {value}", ok: $$=true}
      cas: {request: "PUT /v1/kv/faultline/{key}?cas={index} {value}", ok: $$=true, rejected: $$=false}
