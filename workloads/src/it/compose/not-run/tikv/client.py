#!/usr/bin/env python3
# NOT RUN BY US: written from the product's documentation. See ../README.md.
"""A client for Faultline's workload register: client.py HOST PORT, of a PD. Each operation is an optimistic transaction."""
import json
import sys

from tikv_client import TransactionClient

cluster = TransactionClient.connect([f"{sys.argv[1]}:{sys.argv[2]}"])


def perform(f, key, value):
    transaction = cluster.begin()
    stored = transaction.get(key.encode())
    held = None if stored is None else int(stored)
    outcome = {"type": "ok"}
    if f == "read":
        outcome["value"] = [key, held]
    elif f == "cas" and held != value[0]:
        outcome = {"type": "fail", "error": "it held another value"}
    else:
        transaction.put(key.encode(), b"%d" % (value if f == "write" else value[1]))
    transaction.commit()
    return outcome


for line in sys.stdin:
    operation = json.loads(line)
    try:
        outcome = perform(operation["f"], *operation["value"])
    except Exception as e:  # it may have been done all the same
        outcome = {"type": "info", "error": repr(e)}
    print(json.dumps({**operation, **outcome}), flush=True)
