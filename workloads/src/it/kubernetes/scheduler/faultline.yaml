entry: scheduler
groups:
  scheduler: {quorum: 1, calls: [worker], leader: {url: "http://{host}:{port}/leader"}}
  # The worker keeps the tasks in memory, so aim faults at the schedulers.
  worker: {}
  zookeeper: {}
client: [python3, client.py, "{host}", "{port}"]
client-restart: never
workloads: [tasks]
