"""Makes a replica set of the given members, and creates the shop's collections: setup.py HOST:PORT..."""

import sys
import time

import pymongo

first = pymongo.MongoClient(sys.argv[1], directConnection=True).admin
if "setName" not in first.command("hello"):
    members = [{"_id": number, "host": host} for number, host in enumerate(sys.argv[1:])]
    # Short timeouts let a failover fit into a short run.
    settings = {"electionTimeoutMillis": 3000, "heartbeatIntervalMillis": 500, "catchUpTimeoutMillis": 1000}
    first.command("replSetInitiate", {"_id": "rs", "members": members, "settings": settings})
while "primary" not in first.command("hello"):
    time.sleep(0.2)
shop = pymongo.MongoClient(sys.argv[1:], replicaSet="rs", w=len(sys.argv) - 1).shop
for name in {"orders", "accounts", "transfers"} - set(shop.list_collection_names()):
    shop.create_collection(name)
