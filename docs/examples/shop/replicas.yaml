# Adds a second API and nginx: ./faultline run compose.yaml,replicas.yaml
services:
  api: {deploy: {replicas: 2}}
  nginx:
    build: {context: ., args: {BASE: "${BASE:-debian:bookworm-slim}"}}
    command: nginx -c /app/nginx.conf
    depends_on: [api]

x-faultline:
  entry: nginx
  upgrade: {to: next.yaml, side-by-side: false}  # An old API would take cents for whole amounts.
  groups:
    nginx: {port: 80, calls: [api]}
    api: {port: 8000, quorum: 1, calls: [postgres, redis, payments]}
    worker: {port: none, calls: [postgres, redis]}
    payments: {port: 8000}
    postgres: {port: 5432}
    redis: {port: 6379}
