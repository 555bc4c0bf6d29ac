"""The writes of the application, and its seeded defects, which compose.yaml lists.

Without a defect, each write is one batch that expects what it has read. It starts again after a conflict, and never after
an error, whose outcome is unknown.
"""

import contextlib
import json
import os
import threading
import time
from http.client import HTTPConnection, RemoteDisconnected
from typing import Any
from urllib.parse import urlencode

Rows = dict[str, Any]

DEFECTS = ("none", "taken-name", "lost-job", "blind-retry", "split-rename", "double-count")
DEFECT = os.environ.get("DEFECT", "none")
JOB_DELAY_SECONDS = 0.15

if DEFECT not in DEFECTS:
    raise SystemExit(f"DEFECT must be one of: {', '.join(DEFECTS)}")


class Refused(Exception):
    def __init__(self, status: int, reason: str) -> None:
        super().__init__(reason)
        self.status = status


def call(method: str, target: str, body: str | None = None) -> tuple[int, Rows]:
    """It has no timeout, so a batch cannot be applied after its call has failed."""
    with contextlib.closing(HTTPConnection(os.environ.get("STORE", "store:8000"))) as connection:
        connection.request(method, target, body)
        reply = connection.getresponse()
        return reply.status, json.load(reply)


def read(*keys: str, prefix: str = "") -> Rows:
    return call("GET", "/rows?" + urlencode({"key": keys, "prefix": prefix}, doseq=True))[1]


def commit(name: str, **batch: Rows) -> bool:
    return call("POST", f"/batches/{name}", json.dumps(batch))[0] == 200


def read_note(number: object, *keys: str) -> tuple[Rows, Rows]:
    """Returns the note, and the rows with these keys at the same moment."""
    rows = read(f"note/{number}", *keys)
    if f"note/{number}" not in rows:
        raise Refused(404, "There is no such note.")
    return rows[f"note/{number}"], rows


def event(text: str) -> Rows:
    return {"activity": {"text": text, "at": time.time()}}


def create(name: str, folder: str, text: str) -> int:
    while True:
        rows = read("made", f"name/{name}")
        if f"name/{name}" in rows:
            raise Refused(409, "That name is taken.")
        number: int = rows.get("made", 0) + 1
        note = {"id": number, "name": name, "folder": folder, "created": time.time(), "updated": time.time()}
        expect = {"made": rows.get("made"), f"name/{name}": None}
        claim = {"made": number, f"name/{name}": number}
        if DEFECT == "taken-name":
            if not commit("claim", expect=expect, put=claim):
                continue
            expect, claim = {}, {}
        put = {**claim, f"note/{number}": note, f"job/{number}": text}
        try:
            if commit("create", expect=expect, put=put, add={f"count/{folder}": 1}, append=event(f"Created {name}")):
                return number
        finally:
            # The job may be stored even if the call has failed.
            threading.Timer(JOB_DELAY_SECONDS, run_jobs, [f"job/{number}"]).start()


def comment(number: str, text: str) -> Rows:
    while True:
        note, _ = read_note(number)
        row = {"text": text, "at": time.time()}
        batch = {"expect": {f"note/{number}": note}, "append": {f"comments/{number}": row}}
        try:
            if commit("comment", **batch):
                return row
        except RemoteDisconnected:
            if DEFECT != "blind-retry":
                raise


def rename(number: str, name: str) -> Rows:
    while True:
        note, rows = read_note(number, f"name/{name}")
        if note["name"] == name:
            return note
        if f"name/{name}" in rows:
            raise Refused(409, "That name is taken.")
        renamed = {**note, "name": name, "updated": time.time()}
        expect = {f"note/{number}": note, f"name/{name}": None}
        names = {f"name/{note['name']}": None, f"name/{name}": note["id"]}
        put = {f"note/{number}": renamed, **({} if DEFECT == "split-rename" else names)}
        if commit("rename", expect=expect, put=put, append=event(f"Renamed {note['name']} to {name}")):
            if DEFECT == "split-rename":
                commit("names", put=names)
            return renamed


def move(number: str, folder: str) -> Rows:
    while True:
        note, _ = read_note(number)
        if note["folder"] == folder:
            return note
        moved = {**note, "folder": folder, "updated": time.time()}
        if commit(
            "move",
            expect={f"note/{number}": note},
            put={f"note/{number}": moved},
            add={f"count/{note['folder']}": -1, f"count/{folder}": 1},
            append=event(f"Moved {note['name']} to {folder}"),
        ):
            return moved


def delete(number: str) -> None:
    while True:
        note, _ = read_note(number)
        keys = [f"{kind}/{number}" for kind in ("note", "job", "preview", "comments")]
        if commit(
            "delete",
            expect={} if DEFECT == "double-count" else {f"note/{number}": note},
            put=dict.fromkeys([*keys, f"name/{note['name']}"]),
            add={f"count/{note['folder']}": -1},
            append={"trash": {**note, "updated": time.time()}, **event(f"Deleted {note['name']}")},
        ):
            return


def run_jobs(*keys: str, prefix: str = "") -> None:
    """Writes the previews that these jobs ask for, however often the store fails."""
    while True:
        with contextlib.suppress(OSError):
            for key, text in read(*keys, prefix=prefix).items():
                preview = key.replace("job/", "preview/")
                commit("preview", expect={key: text}, put={key: None, preview: text[:20]})
            return
        time.sleep(JOB_DELAY_SECONDS)


def resume_jobs() -> None:
    if DEFECT != "lost-job":
        threading.Timer(JOB_DELAY_SECONDS, run_jobs, kwargs={"prefix": "job/"}).start()
