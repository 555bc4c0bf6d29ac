services:
  etcd: {image: acme/patroni, command: etcd}
  haproxy: {image: acme/patroni, ports: ["5000:5000", "5001:5001"], environment: {ETCD_HOSTS: "etcd:2379"}}
  pg1: &pg {image: acme/patroni, env_file: patroni.env}
  pg2: *pg
