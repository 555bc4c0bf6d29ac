"""`service.py api`, `worker` or `ledger`, for the library that VERSION names. Only the redelivery timers are shortened."""

import importlib
import json
import os
import sys
import urllib.request
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def call_ledger(method: str, path: str) -> object:
    with urllib.request.urlopen(urllib.request.Request("http://ledger:8000" + path, method=method), timeout=30) as reply:
        return json.load(reply)


def record(value: int) -> None:
    """The work of a job. It may be repeated."""
    call_ledger("POST", f"/done/{value}")


def serve(add: Callable[[int], object], read: Callable[[], object]) -> None:
    class Handler(BaseHTTPRequestHandler):
        wbufsize = -1

        def answer(self) -> None:
            try:
                status, reply = 200, read() if self.command == "GET" else add(int(self.path.split("/")[-1]))
            except Exception as error:  # noqa: BLE001 - any failure is an error reply
                status, reply = 503, type(error).__name__
            body = json.dumps(reply).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_POST = answer

    ThreadingHTTPServer(("", 8000), Handler).serve_forever()


def main(role: str) -> None:
    if role == "ledger":
        done: set[int] = set()
        serve(done.add, lambda: sorted(done))
    library = importlib.import_module("with_" + os.environ["VERSION"].split("-")[0])
    if role == "api":
        serve(library.enqueue, lambda: call_ledger("GET", "/done"))
    else:
        library.work()


if __name__ == "__main__":
    main(sys.argv[1])
