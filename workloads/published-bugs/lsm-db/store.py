"""Keeps keys in SQLite's LSM extension, at the safety level that syncs each change."""

import lsm
import service

# The small sizes, in KiB, let a short load reach flushes, merges and checkpoints.
service.serve(lsm.LSM("/data/db", write_safety=lsm.SAFETY_FULL, autoflush=16, autocheckpoint=32))
