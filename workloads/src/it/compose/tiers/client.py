"""Asks for IDs on a kept-alive connection. A request without an ID has failed, since nobody can use that ID."""

import http.client
import json
import sys

connection = http.client.HTTPConnection(sys.argv[1], int(sys.argv[2]), timeout=4)
for _ in sys.stdin:
    try:
        connection.request("POST", "/ids", b"{}")
        reply = connection.getresponse()
        body = reply.read().decode()
        result = {"type": "ok", "value": body}
        if reply.status != 200:
            result = {"type": "fail", "error": f"status {reply.status}"}
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        result = {"type": "fail", "error": type(error).__name__}
    print(json.dumps(result), flush=True)
