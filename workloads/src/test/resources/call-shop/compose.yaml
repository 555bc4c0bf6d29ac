# A shop that is sound unless DEFECT names one of the mistakes in shop.py.
name: call-shop
x-tier: &tier {image: faultline/call-shop, pull_policy: never, environment: {DEFECT: "${DEFECT:-none}"}}
services:
  api: {<<: *tier, command: python3 shop.py api, depends_on: [postgres, redis, provider]}
  worker: {<<: *tier, command: python3 shop.py worker, depends_on: [postgres, redis]}
  provider: {<<: *tier, command: python3 provider.py}
  postgres: {<<: *tier, user: postgres, command: postgres -h * -c fsync=off}
  redis: {<<: *tier, command: redis-server --protected-mode no --appendonly yes}
x-faultline:
  recovery-time: 15s
  tests:
    survives-every-call: {trap: every-call}
  entry: api
  groups:
    api: {port: 8000, calls: [postgres, redis, provider]}
    worker: {port: none, calls: [postgres, redis]}
    provider: {port: 8000}
    postgres: {port: 5432}
    redis: {port: 6379}
  client:
    set:
      add: {request: "POST /orders {value}", headers: {Idempotency-Key: "{id}"}, idempotent: true}
      read: GET /orders
      effects:
        charges: {request: GET /charges, in: provider, times: once}
        receipts: {request: GET /receipts, times: once}
    register:
      read: {request: "GET /items/{key}", absent: 404}
      write: PUT /items/{key} {value}
  checks:
    no cached price is stale: {when: eventually, request: GET /stale, expect: no /0}
