# A balancer and two replicas that hand out IDs, for the faults between tiers. It uses the images of ../shop.
name: tiers
services:
  lb:
    image: faultline/shop-lb
    volumes: ["./haproxy.cfg:/etc/haproxy/haproxy.cfg:ro"]
    depends_on: [app]
  app:
    image: faultline/shop-app
    command: [python3, /ids.py]
    volumes: ["./ids.py:/ids.py:ro"]
    deploy: {replicas: 2}
x-faultline:
  client: [python3, client.py, "{host}", "{port}"]
  workloads: [unique-ids]
  entry: lb
  groups:
    lb: {port: 8000, calls: [app]}
    app: {port: 8000, quorum: 1}
