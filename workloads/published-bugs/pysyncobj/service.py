"""Keeps a set in PySyncObj. The arguments are the name of this node and the names of its peers."""

import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from pysyncobj import SyncObj, SyncObjConf, SyncObjException
from pysyncobj.batteries import ReplSet

TIMEOUT_SECONDS = 5

address, *peers = (f"{name}:4321" for name in sys.argv[1:])
settings = SyncObjConf(journalFile="/data/journal", fullDumpFile="/data/dump")
elements = ReplSet()
raft = SyncObj(address, peers, settings, consumers=[elements])


class Handler(BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        element = int(self.path.rsplit("/", 1)[1])
        try:
            elements.add(element, sync=True, timeout=TIMEOUT_SECONDS)
        except SyncObjException as error:
            self.reply(500, error.errorCode)
        else:
            self.reply(200, element)

    def do_GET(self) -> None:
        if self.path == "/leader":
            self.reply(200, raft.getStatus()["leader"] == raft.selfNode)
            return
        try:
            # Once this node has applied an empty update, it has applied every earlier write too.
            elements.update([], sync=True, timeout=TIMEOUT_SECONDS)
        except SyncObjException as error:
            self.reply(500, error.errorCode)
        else:
            self.reply(200, sorted(elements.rawData()))

    def reply(self, status: int, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Server(ThreadingHTTPServer):
    request_queue_size = 128


Server(("", 8000), Handler).serve_forever()
