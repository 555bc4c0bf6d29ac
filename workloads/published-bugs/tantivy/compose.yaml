# A set in a Tantivy index. Build the image first: ../build-image tantivy VERSION
# With ROLLBACK=yes, the service rolls back after a failed commit.
services:
  db:
    image: faultline/published-tantivy:${VERSION:-0.27.0}
    pull_policy: never
    environment: {ROLLBACK: "${ROLLBACK:-no}"}
    volumes: [/data]
x-faultline:
  port: 8000
  data: /data
  rate: 5
  op-timeout: 5s
  client:
    set:
      add: PUT /elements/{value}
      read: GET /elements
  guarantees:
    workloads: [set]
    faults: [default, disk]
