"""A payment provider that honors idempotency keys."""

import sqlite3
import threading

import web

db = sqlite3.connect("/tmp/ledger", check_same_thread=False, isolation_level=None)
db.executescript("pragma journal_mode=wal; pragma synchronous=off; create table if not exists charges(ref, key unique)")
lock = threading.Lock()


def route(method: str, path: str, ref: int, key: str) -> tuple[int, object]:
    with lock:
        if method == "GET":
            return 200, [row[0] for row in db.execute("select ref from charges")]
        db.execute("insert or ignore into charges values(?, ?)", [ref, key or None])
        return 201, "charged"


web.serve(route)
