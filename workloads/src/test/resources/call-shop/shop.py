"""A shop: `shop.py api` or `shop.py worker`. No defect has a sleep that widens its window."""

import contextlib
import http.client
import os
import sys
import threading
import time
from collections.abc import Callable, Iterator

import psycopg
import redis  # type: ignore[import-untyped, unused-ignore]
import web

DEFECT = os.environ["DEFECT"]
SCHEMA = """select pg_advisory_xact_lock(1);
    create table if not exists orders(ref bigint, key text unique);
    create table if not exists outbox(ref bigint);
    create table if not exists receipts(ref bigint primary key);
    create table if not exists items(id bigint primary key, price bigint, version bigint)"""

cache = redis.Redis("redis", socket_timeout=30)
idle: list[psycopg.Connection] = []
permits = threading.Semaphore(20)


@contextlib.contextmanager
def database() -> Iterator[psycopg.Connection]:
    with permits:
        try:
            db = idle.pop()
        except IndexError:
            db = psycopg.connect("postgres://shop@postgres/postgres", autocommit=True)
        try:
            yield db
        except Exception:
            db.close()
            raise
        idle.append(db)


def sql(text: str, *values: object) -> list[tuple[int, ...]]:
    with database() as db:
        rows = db.execute(text, values or None)
        return list(rows) if rows.description else []


def insist(action: Callable[..., object], *arguments: object) -> None:
    """Repeats an idempotent action until its server is back."""
    while True:
        try:
            action(*arguments)
            return
        except (redis.RedisError, psycopg.OperationalError):
            time.sleep(0.1)


def charge(ref: int, key: str) -> None:
    with contextlib.closing(http.client.HTTPConnection("provider:8000", timeout=30)) as provider:
        provider.request("POST", "/charges", str(ref), {} if DEFECT == "charge-then-record" else {"Idempotency-Key": key})
        if provider.getresponse().status != 201:
            raise OSError("the charge failed")


def store(ref: int, key: str) -> None:
    with database() as db, db.transaction():
        is_new = db.execute("insert into orders values(%s, %s) on conflict do nothing", [ref, key]).rowcount
        if is_new and DEFECT != "commit-then-publish":
            db.execute("insert into outbox values(%s)", [ref])


def place(ref: int, key: str) -> None:
    if not sql("select 1 from orders where key = %s", key):
        charge(ref, key)
        insist(store, ref, key)
        if DEFECT == "commit-then-publish":
            insist(cache.lpush, "jobs", ref)


def write_price(item: int, price: int) -> None:
    try:
        sql(
            "insert into items values(%s, %s, 1) on conflict(id) do update set price = excluded.price, version = items.version + 1",
            item,
            price,
        )
    finally:
        if DEFECT == "write-then-invalidate":
            insist(cache.delete, f"item:{item}")


def read_invalidated_price(item: int) -> int | None:
    if hit := cache.get(f"item:{item}"):
        return int(hit)
    with database() as db, db.transaction():  # The row lock keeps a fill from racing with a write.
        for (price,) in db.execute("select price from items where id = %s for update", [item]).fetchall():
            cache.set(f"item:{item}", price)
            return int(price)
    return None


def read_versioned_price(item: int) -> int | None:
    for (version,) in sql("select version from items where id = %s", item):
        if hit := cache.get(f"item:{item}:{version}"):
            return int(hit)
        price, current = sql("select price, version from items where id = %s", item)[0]
        cache.set(f"item:{item}:{current}", price)
        return price
    return None


def stale_items() -> list[int]:
    prices = sql("select id, price from items")
    hits = cache.mget([f"item:{item}" for item, _ in prices]) if prices else []
    return [item for (item, price), hit in zip(prices, hits, strict=True) if hit and int(hit) != price]


def route(method: str, path: str, number: int, key: str) -> tuple[int, object]:
    match method, path.split("/")[1:]:
        case "POST", ["orders"]:
            place(number, key)
            return 201, None
        case "GET", ["orders" | "receipts" as table]:
            return 200, [ref for (ref,) in sql(f"select ref from {table}")]
        case "PUT", ["items", item]:
            write_price(int(item), number)
            return 200, None
        case "GET", ["items", item]:
            read = read_invalidated_price if DEFECT == "write-then-invalidate" else read_versioned_price
            price = read(int(item))
            return 404 if price is None else 200, price
        case "GET", ["stale"]:
            return 200, stale_items()
    return 404, None


def drain_outbox() -> None:
    while True:
        if refs := [ref for (ref,) in sql("select ref from outbox limit 100")]:
            cache.lpush("jobs", *refs)
            sql("delete from outbox where ref = any(%s)", refs)
        else:
            time.sleep(0.05)


def send_receipts() -> None:
    while cache.lmove("active", "jobs"):
        pass
    while True:
        if DEFECT == "pop-then-register":
            if job := (cache.brpop("jobs", 1) or [None, None])[1]:
                insist(cache.lpush, "active", job)
        else:
            job = cache.blmove("jobs", "active", 1, "RIGHT", "LEFT")
        if job:
            insist(sql, "insert into receipts values(%s) on conflict do nothing", int(job))
            cache.lrem("active", 1, job)


insist(sql, SCHEMA)
if sys.argv[1] == "api":
    web.serve(route)
else:
    threading.Thread(target=insist, args=[drain_outbox], daemon=True).start()
    insist(send_receipts)
