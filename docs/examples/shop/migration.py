"""The migration of the second release, which stores prices in cents."""

import contextlib
import os

from stores import database

IS_ATOMIC = os.environ["DEFECT"] != "migrate-then-record"


def convert_prices() -> None:
    with database() as db, db.transaction() if IS_ATOMIC else contextlib.nullcontext():
        db.execute("select pg_advisory_xact_lock(1)")  # In a transaction, this keeps a second replica waiting.
        if not db.execute("select 1 from migrations where name = 'cents'").rowcount:
            db.execute("update items set price = price * 100, version = version + 1")
            # Without the transaction, an API that dies just before this line converts the prices again.
            db.execute("insert into migrations values('cents')")
