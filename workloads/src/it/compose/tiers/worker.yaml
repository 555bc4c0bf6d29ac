# Adds replicas without a port to compose.yaml.
services:
  worker:
    image: faultline/shop-app
    command: [sleep, infinity]
    init: true
    deploy: {replicas: 2}
x-faultline:
  client: http://{host}:{port}/health
  workloads: !reset null
  groups:
    lb: {port: 8000, calls: [app]}
    app: {port: 8000, quorum: 1}
    worker: {port: none}
