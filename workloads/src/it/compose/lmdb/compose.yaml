# A service on LMDB that syncs each commit. With no-sync.yaml, a power failure loses acknowledged writes.
# With WRITEMAP=yes, LMDB writes through a memory map (MDB_WRITEMAP).
services:
  db:
    build:
      context: .
      args: {BASE: "${BASE:-debian:bookworm-slim}"}
    environment: {SYNC: "yes", WRITEMAP: "${WRITEMAP:-no}"}
x-faultline:
  port: 8080
  data: /data
  rate: 50
  client:
    set:
      add: POST /add/{value}
      read: POST /elements
    register:
      write: POST /write/{key}/{value}
      read: {request: "POST /read/{key}", result: /0, absent: no /0}
      delete: POST /delete/{key}
