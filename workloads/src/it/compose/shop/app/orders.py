"""The order service: POST and GET /orders, PUT and GET /accounts, and POST /transfers with an Idempotency-Key."""

import json
import os
import signal
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pymongo
from payments import Payments
from pymongo.errors import DuplicateKeyError, PyMongoError
from pymongo.read_concern import ReadConcern

Reply = tuple[int, object]

W = os.environ.get("W", "majority")
IDEMPOTENT = os.environ.get("IDEMPOTENT", "yes") == "yes"
mongo = pymongo.MongoClient(
    os.environ["MONGO_URL"],
    w=int(W) if W.isdigit() else W,
    readConcernLevel="majority",
    timeoutMS=1500,
    heartbeatFrequencyMS=1000,
)
db = mongo.shop
PAYMENT_MILLIS = float(os.environ.get("PAYMENT_MILLIS", "0"))
payments = Payments(PAYMENT_MILLIS / 1000, os.environ.get("RETRIES", "budget")) if PAYMENT_MILLIS else None
DRAIN_SECONDS = float(os.environ.get("DRAIN_SECONDS", "0"))
draining = threading.Event()


def order(number: int) -> Reply:
    if payments and not payments.check():
        return 503, {"error": "the payment service is busy"}
    try:
        db.orders.insert_one({"_id": number})
    except DuplicateKeyError:
        # The first insert may not have reached a majority yet, so this is no acknowledgement.
        return 409, {"error": "the order exists"}
    return 201, {}


def transfer(key: str | None, move: dict[str, int]) -> Reply:
    def apply(session: pymongo.client_session.ClientSession) -> Reply:
        if IDEMPOTENT and key and db.transfers.find_one({"_id": key}, session=session):
            return 200, {"repeated": True}
        enough = {"_id": str(move["from"]), "balance": {"$gte": move["amount"]}}
        if not db.accounts.update_one(enough, {"$inc": {"balance": -move["amount"]}}, session=session).matched_count:
            return 409, {"error": "not enough money"}
        db.accounts.update_one({"_id": str(move["to"])}, {"$inc": {"balance": move["amount"]}}, session=session)
        if IDEMPOTENT and key:
            db.transfers.insert_one({"_id": key, **move}, session=session)
        return 200, {}

    with mongo.start_session() as session:
        reply: Reply = session.with_transaction(apply, read_concern=ReadConcern("snapshot"))
        return reply


def balances() -> Reply:
    def read(session: pymongo.client_session.ClientSession) -> Reply:
        return 200, {account["_id"]: account["balance"] for account in db.accounts.find(session=session)}

    with mongo.start_session() as session:
        reply: Reply = session.with_transaction(read, read_concern=ReadConcern("snapshot"))
        return reply


def route(method: str, path: str, body: dict[str, Any], key: str | None) -> Reply:
    match method, path:
        case "GET", "/health":  # As in many real services, this says nothing about the database.
            return 200, {}
        case "POST", "/orders":
            return order(body["id"])
        case "GET", "/orders":
            return 200, [found["_id"] for found in db.orders.find()]
        case "PUT", "/accounts":
            for name, balance in body.items():
                db.accounts.update_one({"_id": name}, {"$setOnInsert": {"balance": balance}}, upsert=True)
            return 200, {}
        case "GET", "/accounts":
            return balances()
        case "POST", "/transfers":
            return transfer(key, body)
    return 404, {"error": "no such path"}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def serve(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        try:
            status, answer = route(self.command, self.path, body, self.headers["Idempotency-Key"])
        except PyMongoError as e:
            status, answer = 500, {"error": type(e).__name__}
            print(self.command, self.path, type(e).__name__, str(e)[:120], file=sys.stderr)
        data = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        if draining.is_set():
            self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PUT = serve

    def log_message(self, *_: object) -> None:
        """Leaves requests out of the log."""


def shut_down(*_: object) -> None:
    """Serves for DRAIN_SECONDS more, and meanwhile closes each connection after its next reply."""
    draining.set()
    threading.Timer(DRAIN_SECONDS, os._exit, [0]).start()


signal.signal(signal.SIGTERM, shut_down)
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
