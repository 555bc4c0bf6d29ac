"""Offers an embedded key-value store over HTTP, with the same requests as service.go. The store's own file calls serve."""

import json
import os
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Protocol


class Store(Protocol):
    def __setitem__(self, key: str, value: bytes) -> None: ...
    def __delitem__(self, key: str) -> None: ...
    def __getitem__(self, key: str) -> bytes: ...
    def __contains__(self, key: str) -> bool: ...
    def __iter__(self) -> Iterator[tuple[str | bytes, bytes]]: ...


def number(value: bytes) -> int:
    """Returns -1 for a damaged value. No client writes that, so the checker reports it."""
    return int(value) if value.isdigit() else -1


def serve(db: Store, commit: Callable[[], object] = lambda: None) -> None:
    """Serves one request at a time. A change must be durable once commit has returned."""

    class Handler(BaseHTTPRequestHandler):
        def do_PUT(self) -> None:
            _, _, key, value = self.path.split("/")
            # The padding makes records cross sectors, and files grow.
            db[key] = value.zfill(300).encode()
            commit()
            self.reply(200, None)

        def do_DELETE(self) -> None:
            _, _, key = self.path.split("/")
            if key in db:
                del db[key]
                commit()
            self.reply(200, None)

        def do_GET(self) -> None:
            _, kind, name = self.path.split("/")
            if kind == "values":
                self.reply(200, [number(value) for key, value in db if os.fsdecode(key).startswith(name)])
            elif name in db:
                self.reply(200, number(db[name]))
            else:
                self.reply(404, None)

        def reply(self, status: int, value: object) -> None:
            body = json.dumps(value).encode()
            self.send_response_only(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    HTTPServer.request_queue_size = 128
    HTTPServer(("", 8000), Handler).serve_forever()
