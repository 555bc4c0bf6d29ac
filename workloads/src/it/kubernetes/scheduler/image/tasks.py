"""Schedulers elect a leader through ZooKeeper, and the leader hands the submitted tasks to a worker.

Usage: tasks.py scheduler|worker

A leader that stalls may wake up after another has taken over, and hand out tasks that are done. With FENCING=true, the worker
refuses that: each request carries a token, which grows with every new leader and with every batch.
"""

import contextlib
import itertools
import json
import os
import signal
import socket
import sys
import threading
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

Json = Any

NAME = socket.gethostname()
STARTED = time.time_ns()
PLANNING_SECONDS = 0.5


class Worker:
    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.ran_for: dict[int, list[str]] = {}
        self.token = [0, 0]

    def answer(self, path: str, request: Json) -> tuple[int, object]:
        with self.lock:
            if path == "/submit":
                self.ran_for.setdefault(request, [])
                return 200, request
            if path == "/list":
                return 200, [
                    [task, "done" if by else "submitted", len(by), by[-1] if by else None]
                    for task, by in self.ran_for.items()
                ]
            if os.environ["FENCING"] == "true" and request["token"] < self.token:
                print(f"refused {request}, because the token is {self.token}")
                return 409, None
            self.token = request["token"]
            for task in request["run"]:
                self.ran_for[task].append(request["scheduler"])
            return 200, [task for task, by in self.ran_for.items() if not by]


def ask_worker(path: str, request: object) -> Json:
    with urllib.request.urlopen(f"http://worker:8080{path}", json.dumps(request).encode(), timeout=2) as reply:
        return json.load(reply)


def await_address(name: str) -> str:
    """A headless Service has no address until its pod is ready, and Kazoo would give up at once."""
    while True:
        with contextlib.suppress(OSError):
            return socket.gethostbyname(name)
        time.sleep(0.5)


class Scheduler:
    def __init__(self) -> None:
        retry = {"max_tries": -1, "max_delay": 1}
        self.zookeeper = KazooClient(f"{await_address('zookeeper')}:2181", timeout=2, connection_retry=retry)
        self.zookeeper.start(timeout=120)
        self.leads_until = 0.0
        threading.Thread(target=self.schedule, daemon=True).start()

    def epoch(self) -> int | None:
        """The number of this scheduler's entry in the election, if it is the oldest."""
        own = f"{NAME}-{STARTED}-"
        self.zookeeper.ensure_path("/election")
        entries = sorted(self.zookeeper.get_children("/election"), key=lambda entry: entry[-10:])
        if not any(entry.startswith(own) for entry in entries):
            self.zookeeper.create(f"/election/{own}", ephemeral=True, sequence=True)
        return int(entries[0][-10:]) if entries and entries[0].startswith(own) else None

    def schedule(self) -> None:
        for batch in itertools.count():
            try:
                epoch = self.epoch()
                if epoch is not None:
                    self.leads_until = time.monotonic() + 3 * PLANNING_SECONDS
                    order = {"token": [epoch, batch], "scheduler": NAME}
                    waiting = ask_worker("/schedule", order | {"run": []})
                    time.sleep(PLANNING_SECONDS)
                    ask_worker("/schedule", order | {"run": waiting})
                    continue
            except (KazooException, OSError) as failure:
                print(f"batch {batch}: {failure!r}")
            time.sleep(0.2)

    def answer(self, path: str, request: Json) -> tuple[int, object]:
        if path == "/leader":
            return (200 if time.monotonic() < self.leads_until else 404), None
        try:
            return 200, ask_worker(path, request)
        except OSError:
            return 504, None


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        status, reply = ROLE.answer(self.path, request)
        body = json.dumps(reply).encode()
        with contextlib.suppress(ConnectionError):  # The caller may have given up.
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    def do_POST(self) -> None:
        self.do_GET()

    def log_message(self, format: str, *args: object) -> None:
        pass


signal.signal(signal.SIGTERM, lambda *_: sys.exit())
ROLE = Worker() if sys.argv[1] == "worker" else Scheduler()
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
