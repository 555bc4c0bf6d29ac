"""Rows in memory, with atomic reads and atomic batches.

GET /rows?key=K&prefix=P returns the rows with these keys or prefixes.
POST /batches/NAME applies a batch, or answers 409 unless each row under "expect" has that value. Null stands for no row.
NAME only labels the call.
"""

import json
import threading
from typing import Any
from urllib.parse import parse_qs, urlsplit

from web import Reply, Request, as_json, serve

rows: dict[str, Any] = {}
lock = threading.Lock()


def read(query: dict[str, list[str]]) -> Reply:
    keys, prefixes = query.get("key", []), tuple(query.get("prefix", []))
    return as_json(200, {key: row for key, row in rows.items() if key in keys or key.startswith(prefixes)})


def apply(batch: dict[str, dict[str, Any]]) -> Reply:
    if any(rows.get(key) != row for key, row in batch.get("expect", {}).items()):
        return as_json(409, {})
    for key, row in batch.get("put", {}).items():
        if row is None:
            rows.pop(key, None)
        else:
            rows[key] = row
    for key, amount in batch.get("add", {}).items():
        rows[key] = rows.get(key, 0) + amount
    for key, item in batch.get("append", {}).items():
        rows.setdefault(key, []).append(item)
    return as_json(200, {})


def answer(request: Request) -> Reply:
    with lock:
        if request.method == "GET":
            return read(parse_qs(urlsplit(request.target).query))
        return apply(json.loads(request.body))


serve(answer)
