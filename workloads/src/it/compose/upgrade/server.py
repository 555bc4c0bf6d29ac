"""A list of numbers in SQLite. RELEASE is 1, add-column or rename-column, and `migrate` brings the schema to it."""
import json
import os
import signal
import sqlite3
import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

RELEASE = os.environ["RELEASE"]
COLUMN = "amount" if RELEASE == "rename-column" else "number"


def query(statement: str, *values: int) -> list[Any]:
    with closing(sqlite3.connect("/data/numbers.db", isolation_level=None)) as database:
        database.execute("PRAGMA synchronous = OFF")
        return database.execute(statement, values).fetchall()


def migrate() -> None:
    query("CREATE TABLE IF NOT EXISTS numbers (number INTEGER)")
    columns = [row[1] for row in query("PRAGMA table_info(numbers)")]
    if RELEASE == "add-column" and "note" not in columns:
        query("ALTER TABLE numbers ADD COLUMN note TEXT")
    if COLUMN == "amount" and "amount" not in columns:
        query("ALTER TABLE numbers RENAME COLUMN number TO amount")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.answer(f"SELECT {COLUMN} FROM numbers")

    def do_POST(self) -> None:
        self.answer(f"INSERT INTO numbers ({COLUMN}) VALUES (?)", int(self.path.rsplit("/", 1)[1]))

    def answer(self, statement: str, *values: int) -> None:
        try:
            status, rows = 200, query(statement, *values)
        except sqlite3.Error as error:
            print("ERROR", error, flush=True)
            status, rows = 500, []
        body = json.dumps([row[0] for row in rows]).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments: object) -> None:
        pass


if sys.argv[1] == "migrate":
    migrate()
else:
    signal.signal(signal.SIGTERM, lambda *arguments: os._exit(0))
    print("release", RELEASE, "is listening", flush=True)
    ThreadingHTTPServer(("", 8080), Handler).serve_forever()
