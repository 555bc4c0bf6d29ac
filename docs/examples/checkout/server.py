"""A checkout of two services: server.py orders, and server.py payments."""

import json
import os
import sqlite3
import sys
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

lock = threading.Lock()
db = sqlite3.connect("db", isolation_level=None, check_same_thread=False)
db.executescript("""
    pragma journal_mode = wal;
    create table if not exists orders(id integer primary key);
    create table if not exists charges(key text primary key, order_id integer);
""")


def place(order: int) -> int:
    for _ in range(3):
        key = str(uuid.uuid4() if os.environ["KEYS"] == "fresh" else order)
        payment = json.dumps({"key": key, "id": order}).encode()
        try:
            urlopen("http://payments:8000/payments", payment, timeout=1).close()
        except OSError:
            time.sleep(0.05)
            continue
        with lock:
            db.execute("insert or ignore into orders values (?)", [order])
        return 201
    return 503


def charge(key: str, order: int) -> int:
    with lock:
        db.execute("insert or ignore into charges values (?, ?)", [key, order])
    return 201


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path != "/" + sys.argv[1]:
            self.reply(404, {})
        elif self.path == "/orders":
            self.reply(place(body["id"]), {})
        else:
            self.reply(charge(body["key"], body["id"]), {})

    def do_GET(self) -> None:
        with lock:
            orders = [row[0] for row in db.execute("select id from orders")]
        self.reply(200, orders)

    def reply(self, status: int, body: object) -> None:
        data = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)


print("started", flush=True)
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
