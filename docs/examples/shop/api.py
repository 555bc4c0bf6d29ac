"""The shop's API. An order is charged, stored, and queued for its receipt. No defect has a sleep that widens its window."""

import contextlib
import json
import os
from http.client import HTTPConnection

import migration
import prices
from stores import SCHEMA, database, redis, retry, sql
from web import Reply, Request, serve

DEFECT = os.environ["DEFECT"]
STORES_CENTS = os.environ.get("RELEASE") == "2"
SCALE = 100 if STORES_CENTS else 1


def place_order(ref: int, key: str) -> None:
    if sql("select 1 from orders where key = %s", key):
        return
    # Two copies of one request can both get here. Only the key tells the provider that they are one payment.
    charge(ref, {} if DEFECT == "charge-then-record" else {"Idempotency-Key": key})
    retry(store, ref, key)
    if DEFECT == "commit-then-publish":
        retry(redis.lpush, "jobs", ref)  # If the API dies just before this line, the job is never queued.


def charge(ref: int, headers: dict[str, str]) -> None:
    with contextlib.closing(HTTPConnection("payments:8000", timeout=30)) as payments:
        payments.request("POST", "/charges", json.dumps({"ref": ref}), headers)
        if payments.getresponse().status != 201:
            raise OSError("the charge failed")


def store(ref: int, key: str) -> None:
    """Commits the order together with its job, which the worker takes from the outbox."""
    with database() as db, db.transaction():
        is_new = db.execute("insert into orders values(%s, %s) on conflict do nothing", [ref, key]).rowcount
        if is_new and DEFECT != "commit-then-publish":
            db.execute("insert into outbox values(%s)", [ref])


def route(request: Request) -> Reply:
    match request.method, request.path:
        case "POST", ["orders"]:
            place_order(request.body["ref"], request.idempotency_key)
            return 201, request.body
        case "GET", ["orders"]:
            return 200, {"orders": [{"ref": ref} for (ref,) in sql("select ref from orders")]}
        case "GET", ["receipts"]:
            return 200, [ref for (ref,) in sql("select ref from receipts")]
        case "PUT", ["items", item]:
            prices.write(int(item), request.body["price"] * SCALE)
            return 200, request.body
        case "GET", ["items", item]:
            price = prices.read(int(item))
            return (404, None) if price is None else (200, {"price": price // SCALE})
        case "GET", ["stale"]:
            return 200, prices.stale_items()
    return 404, None


retry(sql, SCHEMA)
if STORES_CENTS:
    retry(migration.convert_prices)
serve(route)
