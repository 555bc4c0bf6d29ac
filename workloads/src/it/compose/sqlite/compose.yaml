# A service on SQLite that syncs each commit. With no-sync.yaml, a power failure loses acknowledged writes.
# JOURNAL_MODE=DELETE needs SYNCHRONOUS=EXTRA: it commits by deleting the journal, and FULL does not sync that deletion.
services:
  db:
    build:
      context: .
      args: {BASE: "${BASE:-debian:bookworm-slim}"}
    command: [python3, /server.py, "${SYNCHRONOUS:-FULL}", "${JOURNAL_MODE:-WAL}"]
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
