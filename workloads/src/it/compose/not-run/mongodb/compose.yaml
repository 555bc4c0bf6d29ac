# NOT RUN BY US: written from the product's documentation. See ../README.md.
# A replica set of three. READS=local reads what a primary has, also one that was replaced; W=1 waits for no secondary.
x-member: &member
  image: mongo:${VERSION:-8.0}
  command: [mongod, --replSet, rs, --bind_ip_all]
services: {a: *member, b: *member, c: *member}
x-faultline:
  client: [./client.py, "{host}", "{port}"]
  workloads: register
  port: 27017
  once:
    - mongosh
    - --quiet
    - --eval
    - |
      if (!db.hello().setName) rs.initiate({_id: "rs", members: ["a", "b", "c"].map((host, _id) => ({_id, host}))});
      while (!db.hello().primary) sleep(200);
  leader: [mongosh, --quiet, --eval, "quit(db.hello().isWritablePrimary ? 0 : 1)"]
  data: /data/db
