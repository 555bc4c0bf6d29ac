"""Keeps keys in UnQLite, and commits each change."""

import service
import unqlite

db = unqlite.UnQLite("/data/db")
service.serve(db, db.commit)
