# A shop that is sound unless DEFECT names one of these mistakes:
#
#   charge-then-record      api.py         A repeated order can be charged twice.
#   commit-then-publish     api.py         A crash after the commit loses the receipt.
#   pop-then-register       worker.py      A broken connection to Redis loses the receipt.
#   write-then-invalidate   prices.py      A crash after the write leaves an old price in the cache.
#   migrate-then-record     migration.py   A crash during the upgrade to next.yaml converts the prices twice.
#
# Without an image registry, set BASE to the Debian 12 image that `./faultline demo shop` prints.
x-tier: &tier
  build: {context: ., args: {BASE: "${BASE:-debian:bookworm-slim}"}}
  environment: {DEFECT: "${DEFECT:-none}"}

services:
  api:
    <<: *tier
    command: python3 api.py
    ports: ["127.0.0.1:8080:8000"]
    depends_on: [postgres, redis, payments]
  worker:
    <<: *tier
    command: python3 worker.py
    depends_on: [postgres, redis]
  payments:
    <<: *tier
    command: python3 payments.py
  postgres:
    <<: *tier
    command: postgres -h * -c fsync=off
    user: postgres
  redis:
    <<: *tier
    command: redis-server --protected-mode no --appendonly yes

x-faultline:
  entry: api
  groups:
    api: {port: 8000, calls: [postgres, redis, payments]}
    worker: {port: none, calls: [postgres, redis]}
    payments: {port: 8000}
    postgres: {port: 5432}
    redis: {port: 6379}
  client:
    set:
      add:
        request: 'POST /orders {"ref": {value}}'
        headers: {Idempotency-Key: "{id}"}
        idempotent: true
      read: {request: GET /orders, result: "$.orders[*].ref"}
      effects:
        charges: {request: GET /charges, in: payments, times: once}
        receipts: {request: GET /receipts, times: once}
    register:
      read: {request: "GET /items/{key}", result: /price, absent: 404}
      write: 'PUT /items/{key} {"price": {value}}'
    journey:
      steps:
        - {name: set-price, request: 'PUT /items/{fresh} {"price": 25}'}
        - {name: get-price, request: "GET /items/{fresh}"}
  checks:
    no cached price is stale: {when: eventually, request: GET /stale, expect: no /0}
  recovery-time: 15s
  upgrade: {to: next.yaml}
  tests:
    survives-every-write: {trap: every-write}
    survives-every-call: {trap: every-call, nightly-only: true}
    no-double-charge: {workload: set, trap: "race before api/payments POST /charges"}
    no-lost-orders: {workload: set, faults: [kill@api, kill@postgres], time-limit: 20s}
    survives-deploy: {workload: journey, faults: [upgrade]}
    survives-migration: {workload: journey, trap: every-migration-call, nightly-only: true}
    detects-repeated-migration:
      workload: journey
      trap: kill after api/postgres UPDATE items during upgrade
      env: {DEFECT: migrate-then-record}
      symptom: "migration: wrong data"
      nightly-only: true
