"""Does in the working directory, a mounted volume, what the harness asks. Its class FileGateway describes the protocol."""

import base64
import contextlib
import errno
import os
import socket
import socketserver

PORT = 7600
BRICK_PORT = 49152
BRICKS = 3


class Answer(Exception):
    """Any other than ok."""


@contextlib.contextmanager
def changing_nothing():
    """Errors in here are certain. Elsewhere a call that failed may have reached a brick."""
    try:
        yield
    except FileNotFoundError:
        raise Answer("no")
    except OSError as error:
        raise Answer("refused " + error.strerror)


def create(path):
    with contextlib.suppress(FileExistsError):
        os.mkdir(os.path.dirname(path))
    try:
        open(path, "xb", buffering=0).close()
    except FileExistsError:
        raise Answer("no")


def append(path, content):
    record = base64.b64decode(content)
    with changing_nothing():
        file = os.open(path, os.O_WRONLY | os.O_APPEND)
    try:
        if os.write(file, record) < len(record):
            raise Answer("unknown a part was written")
        os.fsync(file)
    finally:
        os.close(file)


def rename(path, to):
    with changing_nothing():
        os.stat(path)
    try:
        os.rename(path, to)
    except FileNotFoundError:
        if missing_on_all_bricks(path, to):  # Another client has renamed or deleted the file first.
            raise Answer("no")
        raise


def missing_on_all_bricks(*paths: str) -> bool:
    try:
        whole()
        for path in paths:
            with contextlib.suppress(FileNotFoundError):
                os.stat(path)
                return False
        whole()
    except Answer:
        return False
    return True


def delete(path):
    with changing_nothing():
        os.stat(path)
    os.unlink(path)


def content_of(path):
    with open(path, "rb", buffering=0) as file:
        return base64.b64encode(file.read()).decode()


def read(path):
    with changing_nothing():
        return content_of(path)


def unless_split(look):
    """The second look has all bricks before it and after it."""
    with changing_nothing():
        for _ in range(2):
            try:
                return look()
            except OSError as error:
                if error.errno != errno.EIO:
                    raise
            whole()
    raise Answer("lost an I/O error with all bricks connected, the sign of split brain")


def inspect(path):
    return unless_split(lambda: content_of(path))


def names(directory):
    return unless_split(lambda: " ".join(os.listdir(directory)))


def ready():
    socket.create_connection(("127.0.0.1", BRICK_PORT), timeout=1).close()


def whole():
    try:
        with open(".meta/graphs/active/files-replicate-0/private") as file:
            state = file.read()
    except OSError as error:
        raise Answer("refused the mount tells no state: " + error.strerror)
    for brick in range(BRICKS):
        if f"child_up[{brick}] = 1" not in state:
            raise Answer(f"refused the mount lacks brick {brick + 1}")


CALLS = (create, append, rename, delete, read, inspect, ready, whole)
REQUESTS = {"list": names} | {call.__name__: call for call in CALLS}


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        with contextlib.suppress(ConnectionError):  # the client has given up
            for line in self.rfile:
                if line.endswith(b"\n"):
                    self.wfile.write(f"{answer(*line.decode().split())}\n".encode())


def answer(request, *arguments):
    try:
        return "ok " + (REQUESTS[request](*arguments) or "")
    except Answer as other:
        return other
    except OSError as error:
        return f"unknown {error.strerror or error}"


class Server(socketserver.ThreadingTCPServer):
    request_queue_size = 128


Server(("", PORT), Connection).serve_forever()
