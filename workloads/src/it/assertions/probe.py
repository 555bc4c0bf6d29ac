import os
import signal
import time

from antithesis.assertions import always

always(True, "python", {})
print("started", flush=True)
while not os.path.exists("/tmp/crash"):
    time.sleep(0.05)
os.remove("/tmp/crash")
always(os.environ["BROKEN"] != "yes", "python", {"order": 43})
os.kill(os.getpid(), signal.SIGKILL)
