"""A minimal JSON server on port 8000."""

import json
import signal
import sys
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


@dataclass
class Request:
    method: str
    path: list[str]
    body: dict[str, int]
    idempotency_key: str


Reply = tuple[int, object]


def serve(route: Callable[[Request], Reply]) -> None:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        wbufsize = -1

        def answer(self) -> None:
            sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            key = self.headers.get("Idempotency-Key", str(uuid.uuid4()))
            try:
                status, reply = route(Request(self.command, self.path.split("/")[1:], json.loads(sent or "{}"), key))
            except Exception as error:  # noqa: BLE001 - any failure is an error reply
                status, reply = 503, {"error": type(error).__name__}
            body = json.dumps(reply).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_POST = do_PUT = answer

    class Server(ThreadingHTTPServer):
        request_queue_size = 512

    signal.signal(signal.SIGTERM, lambda *_: sys.exit())  # Process 1 would ignore it.
    Server(("", 8000), Handler).serve_forever()
