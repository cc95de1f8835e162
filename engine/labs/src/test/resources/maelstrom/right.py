#!/usr/bin/env python3
"""A right node for each workload: right.py WORKLOAD.

Nodes tell each other before they acknowledge, so without latency and partitions, they have
converged by the last acknowledgment. A handler that yields a message gets the reply back.
"""
import inspect
import itertools
import json
import sys
import threading
import time


class Node:
    def __init__(self):
        self.ids = itertools.count(1)
        self.waiting = {}
        self.lock = threading.Lock()
        self.others = []

    def send(self, dest, body):
        print(json.dumps({"src": self.me, "dest": dest, "body": body}), flush=True)

    def init(self, body):
        self.me = body["node_id"]
        self.others = [node for node in body["node_ids"] if node != self.me]
        return {}

    def repeat(self):
        pass

    def reply(self, request, fields):
        body = request["body"]
        if fields is not None:
            self.send(request["src"], {"type": body["type"] + "_ok", **fields, "in_reply_to": body["msg_id"]})

    def resume(self, request, handler, response):
        try:
            dest, body = handler.send(response)
        except StopIteration as done:
            return self.reply(request, done.value)
        number = next(self.ids)
        self.waiting[number] = request, handler
        self.send(dest, {**body, "msg_id": number})

    def receive(self, message):
        body = message["body"]
        if "in_reply_to" in body:
            return self.resume(*self.waiting.pop(body["in_reply_to"]), body)
        result = getattr(self, "on_" + body["type"] if body["type"] == "send" else body["type"])(body)
        if inspect.isgenerator(result):
            self.resume(message, result, None)
        else:
            self.reply(message, result)

    def tick(self):
        while True:
            time.sleep(0.3)
            with self.lock:
                self.repeat()

    def run(self):
        threading.Thread(target=self.tick, daemon=True).start()
        for line in sys.stdin:
            with self.lock:
                self.receive(json.loads(line))


class Echo(Node):
    def echo(self, body):
        return {"echo": body["echo"]}


class UniqueIds(Node):
    def generate(self, body):
        return {"id": (yield "lin-tso", {"type": "ts"})["ts"]}


class GSet(Node):
    def __init__(self):
        super().__init__()
        self.values = set()

    def add(self, body):
        self.values.add(body["element"])
        self.repeat()
        return {}

    def read(self, body):
        return {"value": sorted(self.values)}

    def repeat(self):
        for node in self.others:
            self.send(node, {"type": "merge", "values": list(self.values)})

    def merge(self, body):
        self.values.update(body["values"])


class Broadcast(GSet):
    def topology(self, body):
        self.others = body["topology"][self.me]
        return {}

    def broadcast(self, body):
        return self.add({"element": body["message"]})

    def read(self, body):
        return {"messages": sorted(self.values)}


class PnCounter(GSet):
    def add(self, body):
        return super().add({"element": f"{self.me} {next(self.ids)} {body['delta']}"})

    def read(self, body):
        return {"value": sum(int(each.split()[2]) for each in self.values)}


class Stored(Node):
    store = "lin-kv"

    def get(self, key, default):
        return (yield self.store, {"type": "read", "key": key}).get("value", default)

    def swap(self, key, old, new):
        request = {"type": "cas", "key": key, "from": old, "to": new, "create_if_not_exists": True}
        return (yield self.store, request)["type"] == "cas_ok"

    def update(self, key, default, change):
        while True:
            old = yield from self.get(key, default)
            if (yield from self.swap(key, old, change(old))):
                return old


class GCounter(Stored):
    store = "seq-kv"

    def add(self, body):
        yield from self.update("sum", 0, lambda total: total + body["delta"])
        return {}

    def read(self, body):
        # A change can't happen in the past, so the next read is fresh.
        yield self.store, {"type": "write", "key": self.me, "value": next(self.ids)}
        return {"value": (yield from self.get("sum", 0))}


class Kafka(Stored):
    def on_send(self, body):
        return {"offset": len((yield from self.update(["log", body["key"]], [], lambda log: log + [body["msg"]])))}

    def poll(self, body):
        messages = {}
        for key, offset in body["offsets"].items():
            messages[key] = list(enumerate((yield from self.get(["log", key], []))))[offset:]
        return {"msgs": messages}

    def commit_offsets(self, body):
        for key, offset in body["offsets"].items():
            yield from self.update(["committed", key], 0, lambda old: max(old, offset))
        return {}

    def list_committed_offsets(self, body):
        offsets = {}
        for key in body["keys"]:
            offsets[key] = yield from self.get(["committed", key], 0)
        return {"offsets": offsets}


class ReluctantKafka(Kafka):
    """Of three polls, one fails, one returns nothing, and one returns a single message."""

    polls = itertools.count()

    def poll(self, body):
        turn = next(self.polls) % 3
        if turn < 2:
            return {"msgs": {}} if turn else {"type": "error", "code": 11}
        logs = (yield from super().poll(body))["msgs"]
        return {"msgs": dict([(key, log[:1]) for key, log in logs.items() if log][:1])}


class LeaderOnlyKafka(Kafka):
    def poll(self, body):
        return super().poll(body) if self.me == "n0" else {"type": "error", "code": 11}


class LinKv(Stored):
    def read(self, body):
        return (yield self.store, body)

    write = cas = read


class TxnRwRegister(Stored):
    def txn(self, body):
        old = yield from self.get("root", {})
        new, done = dict(old), []
        for function, key, value in body["txn"]:
            if function == "w":
                new[str(key)] = value
            elif function == "append":
                new[str(key)] = new.get(str(key), []) + [value]
            done.append([function, key, new.get(str(key)) if function == "r" else value])
        if (yield from self.swap("root", old, new)):
            return {"txn": done}
        return {"type": "error", "code": 30}


class TxnListAppend(TxnRwRegister):
    pass


def start(classes):
    classes[sys.argv[1].title().replace("-", "").replace("_", "")]().run()


if __name__ == "__main__":
    start(globals())
