# Three etcd members of the newest release. --option reads=serializable reads what a member has, old or not.
x-etcd: &etcd
  build: .
  volumes: [/data]
  environment: &env
    ETCD_DATA_DIR: /data
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: a=http://a:2380,b=http://b:2380,c=http://c:2380
services:
  a:
    <<: *etcd
    environment: {<<: *env, ETCD_NAME: a, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://a:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://a:2379"}
  b:
    <<: *etcd
    environment: {<<: *env, ETCD_NAME: b, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://b:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://b:2379"}
  c:
    <<: *etcd
    environment: {<<: *env, ETCD_NAME: c, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://c:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://c:2379"}
x-faultline:
  client: etcd://{host}:{port}
  port: 2379
  peer-ports: 2380
  leader: {url: "http://{host}:2379/metrics", holds: etcd_server_is_leader 1}
  data: /data
  upgrade: {from: previous.yaml}
  rebuild: # The script needs Python 3 on this machine.
    run: {local: [./replace-member, "{host}:{port}", "{member}"]}
    environment: {ETCD_INITIAL_CLUSTER_STATE: existing}
