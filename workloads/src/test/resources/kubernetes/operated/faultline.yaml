pods:
  db: {selector: "store=main,role in (leader, follower)", count: 3}
client: etcd://{host}:{port}
port: 2379
peer-ports: [2380]
user: root
password: {secret: login, key: word}
leader: {label: role=leader}
