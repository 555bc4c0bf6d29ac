"""A minimal JSON server."""

import json
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

# From the method, the path, the number in the body and the idempotency key to the status and the reply.
Route = Callable[[str, str, int, str], tuple[int, object]]


def serve(route: Route) -> None:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        wbufsize = -1

        def answer(self) -> None:
            number = int(self.rfile.read(int(self.headers.get("Content-Length", 0))) or 0)
            try:
                status, reply = route(self.command, self.path, number, self.headers.get("Idempotency-Key", ""))
            except Exception as error:  # noqa: BLE001 - any failure is an error reply
                status, reply = 503, type(error).__name__
            body = json.dumps(reply).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_POST = do_PUT = answer

    class Server(ThreadingHTTPServer):
        request_queue_size = 512

    Server(("", 8000), Handler).serve_forever()
