client: etcd://{host}:{port}
port: 2379
peer-ports: [2380]
# The leader is found only if the setup step has run.
once: etcdctl put set-up yes
leader: etcdctl get set-up | grep -q yes && etcdctl endpoint status | cut -d, -f5 | grep -q true
