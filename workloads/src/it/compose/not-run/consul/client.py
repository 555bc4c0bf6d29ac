#!/usr/bin/env python3
# NOT RUN BY US: written from the product's documentation. See ../README.md.
"""A client of one server for Faultline's workload register: client.py HOST PORT. Consul compares the index of a key's last change."""
import base64
import contextlib
import http.client
import json
import os
import sys

TIMEOUT = float(os.environ.get("FAULTLINE_TIMEOUT_MILLIS", "1000")) / 1000


def ask(method, path, body=None):
    """The answer; None for a key that is not there."""
    with contextlib.closing(http.client.HTTPConnection(sys.argv[1], int(sys.argv[2]), timeout=TIMEOUT)) as connection:
        connection.request(method, "/v1/kv/faultline/" + path, body)
        response = connection.getresponse()
        if method == "GET" and response.status == 404:
            return None
        if response.status != 200:
            raise OSError(f"status {response.status}: {response.read().decode()}")
        return json.load(response)


def perform(f, key, value):
    if f == "write":
        return {"type": "ok"} if ask("PUT", key, str(value)) else {"type": "info", "error": "not confirmed"}
    entries = ask("GET", key + "?" + os.environ.get("READS", "consistent"))
    held, index = (int(base64.b64decode(entries[0]["Value"])), entries[0]["ModifyIndex"]) if entries else (None, 0)
    if f == "read":
        return {"type": "ok", "value": [key, held]}
    if held != value[0]:
        return {"type": "fail", "error": "it held another value"}
    done = ask("PUT", f"{key}?cas={index}", str(value[1]))
    return {"type": "ok"} if done else {"type": "fail", "error": "it was written meanwhile"}


for line in sys.stdin:
    operation = json.loads(line)
    try:
        outcome = perform(operation["f"], *operation["value"])
    except (OSError, http.client.HTTPException) as e:  # it may have been done all the same
        outcome = {"type": "info", "error": repr(e)}
    print(json.dumps({**operation, **outcome}), flush=True)
