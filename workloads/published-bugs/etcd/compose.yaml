# Three etcd members. Build the image first: ../build-image etcd VERSION
# The defaults of SNAPSHOT_COUNT, BATCH_INTERVAL and PROGRESS_INTERVAL are etcd's own.
x-member: &member
  image: faultline/published-etcd:${VERSION:-3.5.2}
  pull_policy: never
  volumes: [/data]
  environment: &env
    ETCD_DATA_DIR: /data/etcd
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: a=http://a:2380,b=http://b:2380,c=http://c:2380
    ETCD_SNAPSHOT_COUNT: ${SNAPSHOT_COUNT:-100000}
    ETCD_BACKEND_BATCH_INTERVAL: ${BATCH_INTERVAL:-100ms}
    ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: ${PROGRESS_INTERVAL:-10m}
services:
  a:
    <<: *member
    environment: {<<: *env, ETCD_NAME: a, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://a:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://a:2379"}
  b:
    <<: *member
    environment: {<<: *env, ETCD_NAME: b, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://b:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://b:2379"}
  c:
    <<: *member
    environment: {<<: *env, ETCD_NAME: c, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://c:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://c:2379"}
x-faultline:
  client: etcd://{host}:{port}
  port: 2379
  peer-ports: 2380
  leader: {url: "http://{host}:2379/metrics", holds: etcd_server_is_leader 1}
  data: /data
  guarantees: {variables: {SNAPSHOT_COUNT: [100, 1000]}}
