#!/usr/bin/env python3
"""Measures RocksDB and SQLite under the load of the LSM tree and B-tree labs.

    bench/amplification.py      prints the figures, and writes them to amplification.json

It needs Linux and RocksDB's library: `apt install librocksdb7.8`, or the version that your Debian
has. Bytes are those that the process passes to read and write calls, as in the labs, and not the
blocks that reach a drive. AmplificationBenchmark.java has the same load; a test compares their checksums.
"""

import ctypes
import ctypes.util
import json
import os
import re
import sqlite3
import sys
import tempfile
import time
import zlib
from pathlib import Path
from typing import Any

RESULT = Path(__file__).parent.parent / "engine/labs/src/main/resources/onsite/labs/rules/storage/amplification.json"
KEYS = 1_000
PAIR_BYTES = 16 + 50
CACHE_BYTES = 8_192

# Our LSM tree writes a file when its log has 4,000 bytes, which is after so many puts. RocksDB's
# memtable can't be smaller than 64 KiB, so we tell it when to flush.
PUTS_PER_FLUSH = 52
ROCKSDB_OPTIONS = (
    "create_if_missing=true;compression=kNoCompression;info_log_level=HEADER_LEVEL;stats_dump_period_sec=0;"
    "level0_file_num_compaction_trigger=4;target_file_size_base=16384;max_bytes_for_level_base=16384;"
    f"block_based_table_factory={{block_size=512;block_cache={CACHE_BYTES}}}"
)
PAGE_BYTES = 1_024


def load() -> tuple[list[tuple[str, str]], list[str]]:
    """The puts, and then the keys to get."""
    state = 1

    def below(bound: int) -> int:
        nonlocal state
        state = state * 48_271 % (2**31 - 1)
        return state % bound

    def digits(count: int) -> str:
        return "".join(str(below(10)) for _ in range(count))

    puts = [("key-" + digits(12), digits(50)) for _ in range(KEYS)]
    puts += [(puts[below(KEYS)][0], digits(50)) for _ in range(KEYS)]
    return puts, [puts[below(KEYS)][0] for _ in range(100)]


class Counters:
    """How many bytes this process has read and written, without its looks at these counters."""

    def __init__(self) -> None:
        self.own = 0

    def now(self) -> tuple[int, int]:
        text = Path("/proc/self/io").read_text()
        fields = dict(line.split(": ") for line in text.splitlines())
        read = int(fields["rchar"]) - self.own
        self.own += len(text)
        return read, int(fields["wchar"])


class SQLite:
    """One B-tree with a write-ahead log, which is about as short as our constructor can read."""

    def __init__(self, folder: Path) -> None:
        self.name = f"SQLite {sqlite3.sqlite_version}"
        self.db = sqlite3.connect(folder / "store.db", isolation_level=None)
        self.db.executescript(f"""
            PRAGMA page_size = {PAGE_BYTES};
            PRAGMA cache_size = {CACHE_BYTES // PAGE_BYTES};
            PRAGMA locking_mode = EXCLUSIVE;
            PRAGMA journal_mode = WAL;
            PRAGMA wal_autocheckpoint = 8;
            PRAGMA synchronous = FULL;
            CREATE TABLE IF NOT EXISTS store (key TEXT PRIMARY KEY, value TEXT) WITHOUT ROWID;
        """)

    def put(self, key: str, value: str) -> None:
        self.db.execute("INSERT INTO store VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value", (key, value))

    def get(self, key: str) -> str:
        return self.db.execute("SELECT value FROM store WHERE key = ?", (key,)).fetchone()[0]

    def close(self) -> None:
        self.db.close()


class RocksDB:
    """Leveled compaction without Bloom filters, as by default, through the C API."""

    def __init__(self, folder: Path) -> None:
        found = ctypes.util.find_library("rocksdb")
        if not found:
            sys.exit("RocksDB's library is missing. On Debian 12: apt install librocksdb7.8")
        self.library = ctypes.CDLL(found)
        self.puts = 0
        options = self.call("options_create")
        self.checked("get_options_from_string", self.call("options_create"), ROCKSDB_OPTIONS.encode(), options)
        self.db = self.checked("open", options, bytes(folder))
        self.synced = self.call("writeoptions_create")
        self.call("writeoptions_set_sync", self.synced, 1)
        self.name = "RocksDB " + re.findall(r"rocksdb_version=(\S+)", max(folder.glob("OPTIONS-*")).read_text())[0]

    def call(self, name: str, *arguments: Any) -> ctypes.c_void_p:
        function = getattr(self.library, "rocksdb_" + name)
        function.restype = ctypes.c_void_p
        return ctypes.c_void_p(function(*(ctypes.c_size_t(it) if isinstance(it, int) else it for it in arguments)))

    def checked(self, name: str, *arguments: Any) -> ctypes.c_void_p:
        error = ctypes.c_char_p()
        result = self.call(name, *arguments, ctypes.byref(error))
        if error.value:
            sys.exit(f"RocksDB's {name} failed: {error.value.decode()}")
        return result

    def number(self, name: str) -> int:
        return int(ctypes.string_at(self.call("property_value", self.db, b"rocksdb." + name.encode())))

    def put(self, key: str, value: str) -> None:
        self.checked("put", self.db, self.synced, key.encode(), len(key), value.encode(), len(value))
        self.puts += 1
        if self.puts % PUTS_PER_FLUSH == 0:
            self.checked("flush", self.db, self.call("flushoptions_create"))
            # Waiting makes the figures independent of the machine's speed.
            while self.number("compaction-pending") or self.number("num-running-compactions"):
                time.sleep(0.01)

    def get(self, key: str) -> str:
        length = ctypes.c_size_t()
        value = self.checked("get", self.db, self.call("readoptions_create"), key.encode(), len(key), ctypes.byref(length))
        return ctypes.string_at(value, length.value).decode()

    def close(self) -> None:
        self.call("close", self.db)


def stored(folder: Path) -> int:
    """Without RocksDB's diary and its copy of the options, which hold no data."""
    return sum(os.path.getsize(it) for it in folder.iterdir() if not it.name.startswith(("LOG", "OPTIONS")))


def measure(kind: type[RocksDB] | type[SQLite], folder: Path) -> dict[str, Any]:
    puts, gets = load()
    latest = dict(puts)
    counters = Counters()
    store = kind(folder)
    _, before = counters.now()
    for key, value in puts:
        store.put(key, value)
    written = counters.now()[1] - before
    space = stored(folder)
    read = 0
    for first in range(0, len(gets), 20):
        store.close()
        store = kind(folder)
        before, _ = counters.now()
        for key in gets[first : first + 20]:
            if store.get(key) != latest[key]:
                sys.exit(f"{store.name} returns the wrong value for {key}.")
        read += counters.now()[0] - before
    store.close()
    measured = {
        "Write amplification": round(written / (len(puts) * PAIR_BYTES), 1),
        "Read amplification": round(read / (len(gets) * PAIR_BYTES), 1),
        "Space amplification": round(space / (KEYS * PAIR_BYTES), 1),
    }
    return {"name": store.name, "measured": measured}


def main() -> None:
    puts, gets = load()
    lines = [f"put {key} {value}\n" for key, value in puts] + [f"get {key}\n" for key in gets]
    systems = []
    for kind in (RocksDB, SQLite):
        with tempfile.TemporaryDirectory() as folder:
            systems.append(measure(kind, Path(folder)))
    text = json.dumps({"load": zlib.crc32("".join(lines).encode()), "systems": systems}, indent=2)
    RESULT.write_text(text + "\n")
    print(text)


if __name__ == "__main__":
    main()
