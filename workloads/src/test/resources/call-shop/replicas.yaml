# Adds a second API and nginx to compose.yaml.
services:
  api: {deploy: {replicas: 2}}
  nginx: {image: faultline/call-shop, pull_policy: never, command: nginx -c /app/nginx.conf, depends_on: [api]}
x-faultline:
  entry: nginx
  groups:
    nginx: {port: 80, calls: [api]}
    api: {port: 8000, quorum: 1, calls: [postgres, redis, provider]}
    worker: {port: none, calls: [postgres, redis]}
    provider: {port: 8000}
    postgres: {port: 5432}
    redis: {port: 6379}
