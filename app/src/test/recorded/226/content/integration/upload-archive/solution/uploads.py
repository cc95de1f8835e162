import time
from pathlib import Path

from api import call, put

ATTEMPTS = 6
PIECE_BYTES = 4096


def upload(name):
    content = Path(name).read_bytes()
    if len(content) <= PIECE_BYTES:
        send_whole(name, content)
    else:
        send_pieces(name, content)


def send_whole(name, content):
    for attempt in range(ATTEMPTS):
        if put("/v1/files/" + name, content):
            return
        time.sleep(2**attempt)
    raise TimeoutError(f"{name} failed {ATTEMPTS} times")


def send_pieces(name, content):
    path = "/v1/uploads/" + upload_id(name, len(content))
    for attempt in range(ATTEMPTS):
        offset = call(path)["offset"]
        while offset < len(content):
            piece = content[offset : offset + PIECE_BYTES]
            if not put(f"{path}?offset={offset}", piece):
                break
            offset += len(piece)
        if offset == len(content):
            return
        time.sleep(2**attempt)
    raise TimeoutError(f"{name} failed {ATTEMPTS} times")


def upload_id(name, size):
    """Starts an upload, unless an earlier run did."""
    note = Path(name + ".upload")
    if not note.exists():
        note.write_text(call("/v1/uploads", {"name": name, "size": size})["id"])
    return note.read_text()


def forget(name):
    Path(name + ".upload").unlink(missing_ok=True)
