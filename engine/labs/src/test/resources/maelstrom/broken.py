#!/usr/bin/env python3
"""A broken node for each workload, and nodes that misbehave: broken.py NAME."""
import os
import sys
import time

import right


class Echo(right.Echo):
    def echo(self, body):
        return {"echo": body["echo"].upper()}


class UniqueIds(right.Node):
    def generate(self, body):
        return {"id": next(self.ids)}


class Broadcast(right.Broadcast):
    def repeat(self):
        pass


class GSet(right.GSet):
    def read(self, body):
        return {"value": sorted(self.values)[-10:]}


class GCounter(right.GCounter):
    def add(self, body):
        yield self.store, {"type": "write", "key": "sum", "value": (yield from self.get("sum", 0)) + body["delta"]}
        return {}


class PnCounter(right.PnCounter):
    def add(self, body):
        return super().add({"delta": max(0, body["delta"])})


class Kafka(right.Kafka):
    def poll(self, body):
        return super().poll({"offsets": {key: offset + 1 for key, offset in body["offsets"].items()}})


class LinKv(right.LinKv):
    """Caches a read forever. Unlike a stale store, that shows even if one node gets all requests."""

    cache = {}

    def read(self, body):
        if body["key"] not in self.cache:
            self.cache[body["key"]] = yield from super().read(body)
        return self.cache[body["key"]]


class TxnRwRegister(right.TxnRwRegister):
    store = "lww-kv"


class TxnListAppend(TxnRwRegister):
    pass


class KeepsThree(right.Kafka):
    def poll(self, body):
        logs = (yield from super().poll(body))["msgs"]
        return {"msgs": {key: [pair for pair in log if pair[0] < 3] for key, log in logs.items()}}


class RefusesLatePolls(right.Kafka):
    polls = 0

    def poll(self, body):
        self.polls += 1
        return super().poll(body) if self.polls < 20 else {"type": "error", "code": 11}


class EvictsOldKeys(right.LinKv):
    newest = 0

    def read(self, body):
        self.newest = max(self.newest, body["key"])
        return super().read(body) if body["key"] > self.newest - 4 else {"type": "error", "code": 20}


class NeverReplicates(right.TxnRwRegister):
    def get(self, key, default):
        return super().get(self.me, default)

    def swap(self, key, old, new):
        return super().swap(self.me, old, new)


class SendsOnce(right.Broadcast):
    def repeat(self):
        pass

    def broadcast(self, body):
        for node in self.others:
            self.send(node, {"type": "merge", "values": [body["message"]]})
        return super().broadcast(body)


class CrashesAfterLongLog(right.Echo):
    def echo(self, body):
        sys.stderr.write("chatter\n" * 1_000_000)
        raise ValueError("the last words")


class CrashesAtInit(right.Echo):
    def init(self, body):
        import nothing


class Hangs(right.Echo):
    def init(self, body):
        time.sleep(600)


class Prints(right.Echo):
    def echo(self, body):
        print("the last words", file=sys.stderr)
        print("got an echo", flush=True)


class NeverEndsItsLine(right.Echo):
    def echo(self, body):
        print("the last words", file=sys.stderr)
        while True:
            sys.stdout.write("x" * 65536)


class Floods(right.Echo):
    def echo(self, body):
        while True:
            os.write(1, b"\n" * 65536)


class Refuses(right.Echo):
    def echo(self, body):
        return {"type": "error", "code": 11}


class ChecksItsSandbox(right.Echo):
    """Echoes only if it can neither read the named file nor write its own folder."""

    def echo(self, body):
        if os.path.exists(sys.argv[2].removeprefix("hidden=")) or os.access(os.path.dirname(__file__), os.W_OK):
            return {"echo": "not confined"}
        return super().echo(body)


right.start(globals())
