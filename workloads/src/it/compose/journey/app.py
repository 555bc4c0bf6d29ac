"""The pages and the API of the application. Sessions and form tokens are in memory, so a kill forgets them."""

import json
import os
import time
from html import escape
from http.cookies import SimpleCookie
from urllib.parse import parse_qsl

import notes
from notes import Refused, Rows
from web import Reply, Request, as_json, serve

sessions: set[str] = set()
form_tokens: set[str] = set()


def issue(kind: str, valid: set[str]) -> str:
    token = f"{kind}-{os.urandom(16).hex()}"
    valid.add(token)
    return token


def page(title: str, *lines: str) -> Reply:
    body = "\n".join(["<!doctype html>", f"<h1>{title}</h1>", *lines, f"<footer>Served at {iso(time.time())}</footer>"])
    return Reply(200, {"Content-Type": "text/html"}, body)


def form(title: str, action: str, *fields: str) -> Reply:
    token = f'<input type="hidden" name="token" value="{issue("form", form_tokens)}">'
    inputs = [f'<label>{field} <input name="{field}"></label>' for field in fields]
    return page(title, f'<form method="post" action="{action}">', token, *inputs, "<button>Send</button></form>")


def submitted(request: Request) -> dict[str, str]:
    fields = dict(parse_qsl(request.body))
    try:
        form_tokens.remove(fields["token"])
    except KeyError:
        raise Refused(403, "This form has expired.") from None
    return fields


def iso(moment: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(moment))


def ago(moment: float) -> str:
    seconds = int(time.time() - moment)
    return {0: "just now", 1: "1 second ago"}.get(seconds, f"{seconds} seconds ago")


def shown(note: Rows) -> Rows:
    times = {"created": iso(note["created"]), "updated": int(note["updated"]), "age": ago(note["created"])}
    return {**note, **times}


def shown_comment(comment: Rows) -> Rows:
    return {"text": comment["text"], "at": int(comment["at"] * 1000)}


def log_in(fields: dict[str, str]) -> Reply:
    if (fields.get("user"), fields.get("password")) != ("tester", os.environ["PASSWORD"]):
        raise Refused(403, "The user or the password is wrong.")
    return Reply(303, {"Location": "/activity", "Set-Cookie": f"session={issue('session', sessions)}; Path=/"})


def get(path: list[str]) -> Reply:
    match path:
        case ["notes", "new"]:
            return form("New note", "/notes", "name", "folder", "text")
        case ["notes", number]:
            note, rows = notes.read_note(number, f"preview/{number}")
            return as_json(200, {**shown(note), "has_preview": f"preview/{number}" in rows})
        case ["notes", number, "preview"]:
            preview = notes.read_note(number, f"preview/{number}")[1].get(f"preview/{number}")
            return as_json(200, {"state": "pending" if preview is None else "done", "preview": preview})
        case ["notes", number, "comments"]:
            comments = notes.read_note(number, f"comments/{number}")[1].get(f"comments/{number}", [])
            return as_json(200, [shown_comment(comment) for comment in comments])
        case ["names", name]:
            return as_json(200, shown(notes.read_note(notes.read(f"name/{name}").get(f"name/{name}"))[0]))
        case ["folders", name]:
            rows = notes.read(f"count/{name}", prefix="note/")
            count = rows.pop(f"count/{name}", 0)
            return as_json(200, {"count": count, "notes": [shown(note) for note in rows.values() if note["folder"] == name]})
        case ["trash"]:
            rows = notes.read("trash", "made")
            trash = [shown(note) for note in rows.get("trash", [])]
            return as_json(200, {"notes": trash, "total": len(trash), "ever_made": rows.get("made", 0)})
        case ["activity"]:
            events = notes.read("activity").get("activity", [])
            lines = [f"<li>{escape(event['text'])}, {ago(event['at'])}</li>" for event in reversed(events)]
            return page("Activity", f"<p>Events so far: {len(events)}</p>", "<ul>", *lines, "</ul>")
    raise Refused(404, "There is no such page.")


def write(request: Request, path: list[str]) -> Reply:
    match request.method, path:
        case "POST", ["notes"]:
            fields = submitted(request)
            return Reply(303, {"Location": f"/notes/{notes.create(fields['name'], fields['folder'], fields['text'])}"})
        case "POST", ["notes", number, "comments"]:
            return as_json(201, shown_comment(notes.comment(number, json.loads(request.body)["text"])))
        case "PATCH", ["notes", number]:
            return as_json(200, shown(notes.rename(number, json.loads(request.body)["name"])))
        case "POST", ["notes", number, "move"]:
            return as_json(200, shown(notes.move(number, json.loads(request.body)["folder"])))
        case "DELETE", ["notes", number]:
            notes.delete(number)
            return Reply(204, {})
    raise Refused(404, "There is no such page.")


def route(request: Request) -> Reply:
    path = request.target.split("/")[1:]
    if path == ["login"]:
        return form("Log in", "/login", "user", "password") if request.method == "GET" else log_in(submitted(request))
    session = SimpleCookie(request.headers.get("Cookie", "")).get("session")
    if session is not None and session.value in sessions:
        return get(path) if request.method == "GET" else write(request, path)
    # Pages and the API ask for a login in different ways.
    if request.target in ("/notes", "/notes/new", "/activity"):
        return Reply(303, {"Location": "/login"})
    raise Refused(401, "Please log in.")


def answer(request: Request) -> Reply:
    try:
        return route(request)
    except Refused as refusal:
        return as_json(refusal.status, {"error": str(refusal)})
    except OSError:
        return as_json(503, {"error": "The store did not answer."})


notes.resume_jobs()
serve(answer)
