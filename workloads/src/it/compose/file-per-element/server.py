"""A set with a file for each element. It uses links, modes, an unusual name, shared memory and a process in a session of its own.

Its argument chooses a flaw. Two of them show only in a start that finds an unfinished file:
  slow       that start takes very long
  refusing   reads fail after that start
  early      the directory is synced just after the reply
  relinking  each add deletes the link of the first element, and then creates it again
  inodes     it starts only if its files have kept their inode numbers, which is no flaw
  outside    the files are not in the data directory
"""

import os
import socketserver
import sys
import time
from pathlib import Path

MODE = sys.argv[1]
ROOT = Path("/tmp" if MODE == "outside" else "/data") / "100% +é"
NEW = ROOT / "new"


def sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def add(element: str) -> None:
    NEW.write_text(element)
    os.symlink(str(NEW.stat().st_ino), ROOT / f"{element}.inode")
    NEW.chmod(0o640)
    sync(NEW)
    NEW.rename(ROOT / f"{element}.data")
    os.link(ROOT / f"{element}.data", ROOT / f"{element}.hard")
    os.symlink(f"{element}.hard", ROOT / f"{element}.element")
    if MODE == "relinking":
        first = min(ROOT.glob("*.element"))
        first.unlink()
        os.symlink(f"{first.stem}.hard", first)
    if MODE != "early":
        sync(ROOT)


def read() -> list[int]:
    return [int(path.read_text()) for path in ROOT.glob("*.element") if is_intact(path.stat())]


def is_intact(status: os.stat_result) -> bool:
    return (status.st_nlink, status.st_mode) == (2, 0o100640)


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        words = self.rfile.readline().decode().split()
        while self.rfile.readline().strip():
            pass
        if words[:1] == ["POST"]:
            add(words[1][1:])
        body = str(read() if words[:1] == ["GET"] else [])
        status = "500 Error" if MODE == "refusing" and UNFINISHED else "200 OK"
        self.wfile.write(f"HTTP/1.0 {status}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        if MODE == "early":
            sync(ROOT)


ROOT.mkdir(exist_ok=True)
Path("/dev/shm/running").touch(exist_ok=False)
UNFINISHED = NEW.exists()
print("elements:", len(read()), flush=True)
for data in ROOT.glob("*.data"):
    if MODE == "inodes" and os.readlink(data.with_suffix(".inode")) != str(data.stat().st_ino):
        sys.exit("error: a file has been replaced")
if MODE == "slow" and UNFINISHED:
    time.sleep(3600)
if os.fork() == 0:
    os.setsid()
    socketserver.TCPServer.allow_reuse_address = True
    socketserver.TCPServer(("", 8080), Handler).serve_forever()
os.wait()
