"""A set and registers on SQLite. The arguments are the values of PRAGMA synchronous and PRAGMA journal_mode."""

import json
import sqlite3
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

STATEMENTS = {
    "add": "INSERT INTO elements VALUES (?, randomblob(300))",
    "elements": "SELECT value FROM elements",
    "write": "REPLACE INTO registers VALUES (?, ?)",
    "delete": "DELETE FROM registers WHERE key = ?",
    "read": "SELECT value FROM registers WHERE key = ?",
}

lock = threading.Lock()
db = sqlite3.connect("/data/store.db", isolation_level=None, check_same_thread=False)
# Frequent checkpoints let a short test reach their file calls.
db.executescript(f"""
    PRAGMA synchronous = {sys.argv[1]};
    PRAGMA journal_mode = {sys.argv[2]};
    PRAGMA wal_autocheckpoint = 40;
    CREATE TABLE IF NOT EXISTS elements (value INTEGER PRIMARY KEY, padding BLOB);
    CREATE TABLE IF NOT EXISTS registers (key TEXT PRIMARY KEY, value INTEGER);
""")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        _, name, *arguments = self.path.split("/")
        try:
            with lock:
                status, body = 200, json.dumps([row[0] for row in db.execute(STATEMENTS[name], arguments)])
        except sqlite3.Error as error:
            status, body = 500, str(error)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
