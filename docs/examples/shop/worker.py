"""The shop's worker. It moves jobs from the outbox to a queue in Redis, and writes a receipt for each."""

import os
import signal
import sys
import threading
import time

from stores import SCHEMA, redis, retry, sql

DEFECT = os.environ["DEFECT"]


def drain_outbox() -> None:
    while True:
        if refs := [ref for (ref,) in sql("select ref from outbox limit 100")]:
            redis.lpush("jobs", *refs)
            sql("delete from outbox where ref = any(%s)", refs)
        else:
            time.sleep(0.05)


def write_receipts() -> None:
    """A job stays in the list `active` until it is done, so a new attempt begins by queueing those jobs again."""
    while redis.lmove("active", "jobs"):
        pass
    while True:
        if DEFECT == "pop-then-register":
            # If the reply is lost, the job is in neither list.
            if job := (redis.brpop("jobs", 1) or [None, None])[1]:
                retry(redis.lpush, "active", job)
        else:
            job = redis.blmove("jobs", "active", 1, "RIGHT", "LEFT")
        if job:
            retry(sql, "insert into receipts values(%s) on conflict do nothing", int(job))
            redis.lrem("active", 1, job)


signal.signal(signal.SIGTERM, lambda *_: sys.exit())  # Process 1 would ignore it.
retry(sql, SCHEMA)
threading.Thread(target=retry, args=[drain_outbox], daemon=True).start()
retry(write_receipts)
