"""The client of the workload tasks. Usage: client.py HOST PORT"""

import http.client
import json
import sys


def perform(function: str, value: object) -> dict[str, object]:
    connection = http.client.HTTPConnection(sys.argv[1], int(sys.argv[2]), timeout=3)
    try:
        connection.request("POST", f"/{function}", json.dumps(value))
        reply = connection.getresponse()
        if reply.status != 200:
            return {"type": "info", "error": f"status {reply.status}"}
        return {"type": "ok", "value": json.load(reply)}
    except (OSError, http.client.HTTPException) as failure:
        return {"type": "info", "error": repr(failure)}
    finally:
        connection.close()


for line in sys.stdin:
    request = json.loads(line)
    print(json.dumps(perform(request["f"], request["value"])), flush=True)
