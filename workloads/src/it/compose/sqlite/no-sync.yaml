services:
  db:
    command: [python3, /server.py, "OFF", "${JOURNAL_MODE:-WAL}"]
