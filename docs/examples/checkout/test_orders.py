"""An ordinary integration test, which knows nothing of faults."""

import json
import os
import random
import time
from urllib.request import urlopen

URL = os.environ["FAULTLINE_URL"] + "/orders"


def test_orders_are_listed() -> None:
    for _ in range(30):
        order = random.getrandbits(40)
        urlopen(URL, json.dumps({"id": order}).encode(), timeout=5).close()
        with urlopen(URL, timeout=5) as reply:
            assert order in json.load(reply)
        time.sleep(0.1)
