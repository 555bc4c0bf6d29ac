"""A set and registers on LMDB. Each request is one transaction."""

import json
import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import lmdb

db = lmdb.open("/data", map_size=32 << 20, sync=os.environ["SYNC"] == "yes", writemap=os.environ["WRITEMAP"] == "yes")


def execute(request: list[bytes]) -> list[int]:
    with db.begin(write=request[0] not in (b"elements", b"read")) as transaction:
        match request:
            case [b"add", value]:
                # The padding makes the tree grow.
                transaction.put(b"s" + value, value.zfill(300))
            case [b"elements"]:
                return [int(value) for key, value in transaction.cursor() if key.startswith(b"s")]
            case [b"write", key, value]:
                transaction.put(b"r" + key, value.zfill(300))
            case [b"delete", key]:
                transaction.delete(b"r" + key)
            case [b"read", key]:
                stored = transaction.get(b"r" + key)
                return [] if stored is None else [int(stored)]
    return []


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            status, body = 200, json.dumps(execute(self.path.encode().split(b"/")[1:]))
        except lmdb.Error as error:
            status, body = 500, str(error)
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


HTTPServer.request_queue_size = 128
HTTPServer(("", 8080), Handler).serve_forever()
