"""An application, a database or a cache. Only the application's /rows shows every outage of the database."""
import contextlib
import http.server
import json
import pathlib
import sys
import time
import urllib.request

role, port = sys.argv[1], int(sys.argv[2])
DOCUMENT = {"openapi": "3.0.0", "paths": {"/rows": {"get": {}}}}


class Handler(http.server.BaseHTTPRequestHandler):
    cached_until = 0.0

    def do_GET(self) -> None:
        if role == "app" and self.path == "/health":  # It hangs while the database is paused, but hides a kill.
            with contextlib.suppress(OSError):
                urllib.request.urlopen("http://db:9000/live")
        elif role == "app" and self.path == "/rows":
            with contextlib.suppress(OSError):
                urllib.request.urlopen("http://cache:9001/live", timeout=0.2)
            if time.monotonic() > Handler.cached_until:  # The first seconds of an outage do not show.
                urllib.request.urlopen("http://db:9000/live")
                Handler.cached_until = time.monotonic() + 3
        elif self.path not in ("/live", "/openapi.json"):
            self.send_error(404)
            return
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(DOCUMENT).encode())


if role == "db":
    pathlib.Path("/rows/table").write_text("row")
http.server.ThreadingHTTPServer(("", port), Handler).serve_forever()
