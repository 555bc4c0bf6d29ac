# Two replicas and a migration job on one SQLite file. The next release adds a column, which is safe.
# With NEXT=rename-column, the old release fails beside the new one and after a rollback.
x-release: &release
  build:
    context: .
    args: {BASE: "${BASE:-debian:bookworm-slim}"}
  environment: {RELEASE: "1"}
  volumes: ["data:/data"]
services:
  migrate:
    <<: *release
    entrypoint: [python3, /server.py, migrate]
  api:
    <<: *release
    entrypoint: [python3, /server.py, serve]
    deploy: {replicas: 2}
    depends_on:
      migrate: {condition: service_completed_successfully}
volumes:
  data:
x-faultline:
  groups:
    api: {port: 8080, quorum: 1}
  entry: api
  rate: 20
  upgrade: {to: next.yaml, rollback: true}
  client:
    set: {add: "POST /numbers/{value}", read: GET /numbers}
