# With KEYS=fresh, the order service retries a payment under a new idempotency key.
x-build: &build
  context: .
  args: {BASE: "${BASE:-debian:bookworm-slim}"}

services:
  orders:
    build: *build
    entrypoint: python3 server.py orders
    environment: {KEYS: "${KEYS:-stable}"}
  payments:
    build: *build
    entrypoint: python3 server.py payments
  tests:
    build: *build
    entrypoint: sleep infinity

x-faultline:
  entry: orders
  groups:
    orders: {port: 8000, calls: [payments]}
    payments: {port: 8000}
  load:
    shoppers: {in: tests, run: python3 -m pytest -q --tb=line}
  checks:
    no double charge:
      in: payments
      run: sqlite3 db 'select order_id, count(*) from charges group by 1 having count(*) > 1'
      expect: no-output
      control: sqlite3 db 'insert into charges select null, order_id from charges'
    orders exist: {when: sometimes, request: GET /orders, expect: has /0}
