client: etcd://{host}:{port}
port: 2379
peer-ports: [2380]
data: /data
leader: {url: "http://{host}:2379/metrics", holds: etcd_server_is_leader 1}
# From the second run that attaches on, this deletes ALL keys with these prefixes. Check that nothing else uses them.
reset: for kind in register element record lock resource queue election watched; do etcdctl del --prefix $$kind/; done
