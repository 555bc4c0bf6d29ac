"""The connections to PostgreSQL and Redis, which the API and the worker share."""

import contextlib
import threading
import time
from collections.abc import Callable, Iterator

import psycopg
from redis import Redis, RedisError

SCHEMA = """select pg_advisory_xact_lock(1);
    create table if not exists orders(ref bigint, key text unique);
    create table if not exists outbox(ref bigint);
    create table if not exists receipts(ref bigint primary key);
    create table if not exists items(id bigint primary key, price bigint, version bigint);
    create table if not exists migrations(name text)"""

redis = Redis("redis", socket_timeout=30)
idle: list[psycopg.Connection] = []
permits = threading.Semaphore(20)


@contextlib.contextmanager
def database() -> Iterator[psycopg.Connection]:
    """Lends a pooled connection, and discards it after an error."""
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


def retry(action: Callable[..., object], *arguments: object) -> None:
    """Repeats an idempotent action until its server is back."""
    while True:
        try:
            action(*arguments)
            return
        except (RedisError, psycopg.OperationalError):
            time.sleep(0.1)
