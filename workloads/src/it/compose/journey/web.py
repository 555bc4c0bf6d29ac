"""The HTTP server of both services."""

import json
import os
import socketserver
from collections.abc import Callable
from email.message import Message
from http.server import BaseHTTPRequestHandler
from typing import NamedTuple


class Request(NamedTuple):
    method: str
    target: str
    headers: Message
    body: str


class Reply(NamedTuple):
    status: int
    headers: dict[str, str]
    body: str = ""


def as_json(status: int, value: object) -> Reply:
    return Reply(status, {"Content-Type": "application/json"}, json.dumps(value))


class Server(socketserver.ThreadingTCPServer):
    """Unlike HTTPServer, it does not look its own name up, which can delay a start."""

    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128


def serve(answer: Callable[[Request], Reply]) -> None:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True
        wbufsize = -1

        def do_GET(self) -> None:
            sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            reply = answer(Request(self.command, self.path, self.headers, sent))
            body = reply.body.encode()
            self.send_response(reply.status)
            for name, value in reply.headers.items():
                self.send_header(name, value)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_PATCH = do_DELETE = do_GET

    server = Server((os.environ.get("ADDRESS", ""), int(os.environ.get("PORT", "8000"))), Handler)
    print("listening", flush=True)
    server.serve_forever()
