# Run build.sh first. BASE is a node image with Java. The client needs a server, so etcd runs beside the programs.
name: assertions
x-probe: &probe
  build:
    context: python
    dockerfile_inline: |
      FROM ${BASE}
      RUN apt-get update -q && apt-get install -q -y --no-install-recommends python3
  user: "1234"
  read_only: true
  tmpfs: /tmp
  volumes: [".:/probes:ro"]
  environment: {BROKEN: "${BROKEN:-no}", PYTHONPATH: /probes/python}
services:
  go: {<<: *probe, entrypoint: [/probes/go-0.9.0]}
  old-go: {<<: *probe, entrypoint: [/probes/go-0.7.2]}
  rust: {<<: *probe, entrypoint: [/probes/rust/bin/probe]}
  python: {<<: *probe, entrypoint: [python3, /probes/probe.py]}
  java: {<<: *probe, entrypoint: [java, -cp, "/probes/java:/probes/java/*", Probe]}
  db:
    image: ${BASE}
    entrypoint: [etcd, --listen-client-urls, "http://0.0.0.0:2379", --advertise-client-urls, "http://db:2379"]
x-faultline:
  client: etcd://{host}:{port}
  entry: db
  groups:
    db: {port: 2379}
    probes: {nodes: [go, old-go, rust, python, java]}
  actions:
    crash: {type: fault, stops-node: true, run: "touch /tmp/crash; sleep 20"}
  assertions: [go, old-go, rust, python, java]
