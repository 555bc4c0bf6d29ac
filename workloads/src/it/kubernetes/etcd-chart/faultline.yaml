client: etcd://{host}:{port}
port: 2379
peer-ports: [2380]
data: /data
leader: {url: "http://{host}:2379/metrics", holds: etcd_server_is_leader 1}
