# A shop whose calls the section x-faultline does not declare. Every service also listens on the ports 9000 and 9001.
# CHARGE_AT lists where the API sends a charge and then its retries. With KEYS=fresh, a lost reply charges twice.
# The standby reads from db, sends datagrams to payments, and connects to HOST_PORT of the Docker host if that is set.
name: hidden-calls
x-service: &service
  build: {context: ../../../../../docs/examples/checkout, args: {BASE: "${BASE}"}}
  volumes: ["./server.py:/shop.py:ro"]
  entrypoint: python3 /shop.py
  environment: {CHARGE_AT: "${CHARGE_AT}", KEYS: "${KEYS:-stable}", HOST_PORT: "${HOST_PORT:-}"}
services:
  api: {<<: *service, command: api}
  db: {<<: *service, command: store}
  standby: {<<: *service, command: standby}
  front: {<<: *service, command: front}
  payments: {<<: *service, command: store, expose: ["${PAYMENTS_EXPOSES:-8000}"]}
x-faultline:
  entry: api
  outside: "${HOST_PORT:+host-gateway:${HOST_PORT}}"
  groups:
    api: {port: 8000, calls: [db]}
    db: {nodes: [db, standby], port: 8000, quorum: 1}
  client:
    set:
      add: 'POST /orders {"id": {value}}'
      read: GET /orders
      effects:
        charges: {request: GET /charges, in: "${CHARGES_IN:-payments}", port: 8000, times: once}
