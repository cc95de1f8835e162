"""Runs a candidate's servers: reads one call per line, and prints what the server did.

LabProcess.java describes the lines.
"""

import annotationlib
import builtins
import collections
import dataclasses
import enum
import importlib
import inspect
import json
import os
import signal
import sys
import traceback
import types
from collections.abc import Callable
from typing import Any

ACTIONS_MAX = 10_000
BYTES_MAX = 1 << 20
READ_MAX = 999_999_999
OFFSET_MAX = 2 << 20
BITS = (1 << 64) - 1

did: list[str] = []  # what the running call has done so far
answers: list[str] = []  # what the earlier calls of this batch did
spellings: dict[str, str] = {}  # the class's own name for a method
out = sys.stdout


class Call:
    """The running call."""

    number = 0
    running = False
    shown = False
    process = ""
    bytes = 0
    printed = 0
    read = 0
    room: int | None = None  # how many more bytes fit on the disk, if it's full


Now = Call()  # setting an attribute of the class itself would discard the interpreter's caches


class Misuse(Exception):
    """Its message is a sentence for the candidate."""


def plain(value: Any) -> Any:
    """Converts what JSON doesn't have."""
    if isinstance(value, (set, frozenset, collections.deque, type({}.keys()), type({}.values()), type({}.items()))):
        return list(value)
    if isinstance(value, frozendict):
        return dict(value)
    if isinstance(value, enum.Enum):
        return value.value
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    raise Misuse(f"you can send numbers, strings, lists and dicts, but no {type(value).__name__}")


encode = json.JSONEncoder(separators=(",", ":"), default=plain, allow_nan=False).encode
decode = json.JSONDecoder().raw_decode


def act(kind: str, target: str, method: str, value: str) -> None:
    if not (type(target) is str and type(method) is str and target.isprintable() and method.isprintable()):
        wrong = method if type(target) is str and target.isprintable() else target
        raise Misuse(f"{kind} needs a name in a string, not {wrong!r:.60}")
    Now.bytes += len(value)
    if len(did) > ACTIONS_MAX or Now.bytes > BYTES_MAX:
        did.clear()
        raise Misuse("one call sends or writes more than 10,000 times, or more than 1 MiB")
    did.append(f"{kind}\t{target}\t{method}\t{value}\n")


class Disk:
    """Files of text. What isn't synced may be lost in a crash."""

    def __init__(self, files: dict[str, str]) -> None:
        self._files = files

    def read(self, file: str) -> str:
        """Everything in the file; empty if there is none."""
        text = self._files.get(file, "")
        Now.read += len(text)
        return text

    def read_at(self, file: str, offset: int, length: int) -> str:
        """Part of the file; less if it ends before."""
        if not (isinstance(offset, int) and isinstance(length, int) and offset >= 0 and length >= 0):
            raise Misuse(f"read_at needs an offset and a length of at least 0, not {offset!r:.20} and {length!r:.20}")
        text = self._files.get(file, "")[offset : offset + length]
        Now.read += len(text)
        return text

    def size(self, file: str) -> int:
        return len(self._files.get(file, ""))

    def files(self) -> list[str]:
        """Their names, sorted."""
        Now.read += sum(map(len, self._files))
        return sorted(self._files)

    def append(self, file: str, text: str) -> None:
        if not isinstance(text, str):
            raise Misuse(f"append needs a string, not {text!r:.60}")
        self._grow(len(text))
        act("append", file, "", encode(text))
        self._files[file] = self._files.get(file, "") + text

    def try_append(self, file: str, text: str) -> bool:
        """Appends all of the text, or nothing if it doesn't fit on the disk."""
        if Now.room is not None and isinstance(text, str) and len(text) > Now.room:
            act("full", file, "", str(len(text)))
            return False
        self.append(file, text)
        return True

    def write_at(self, file: str, offset: int, text: str) -> None:
        """Overwrites part of the file, which grows if it has to. A gap reads as spaces."""
        if not isinstance(text, str):
            raise Misuse(f"write_at needs a string, not {text!r:.60}")
        if not (type(offset) is int and 0 <= offset <= OFFSET_MAX):
            raise Misuse(f"write_at needs an offset from 0 to 2 MiB, not {offset!r:.20}")
        old = self._files.get(file, "")
        self._grow(max(0, offset + len(text) - len(old)))
        act("write", file, str(offset), encode(text))
        self._files[file] = old[:offset].ljust(offset) + text + old[offset + len(text) :]

    def _grow(self, by: int) -> None:
        if Now.room is not None:
            if by > Now.room:
                raise Misuse("the disk is full. Use try_append to find that out and go on")
            Now.room -= by

    def sync(self) -> None:
        """What you do next happens once everything is really on the disk."""
        act("sync", "", "", "null")

    def rename(self, file: str, to: str) -> None:
        if file not in self._files:
            raise Misuse(f"there's no file {file} to rename")
        act("rename", file, "", encode(to))
        text = self._files.pop(file)
        self._grow(-self.size(to))
        self._files[to] = text

    def delete(self, file: str) -> None:
        act("delete", file, "", "null")
        self._grow(-len(self._files.pop(file, "")))


class World:
    """All that a server can see and do."""

    def __init__(self, me: str, others: list[str], files: dict[str, str]) -> None:
        self.me = me
        self.others = others
        self.now = 0
        self.disk = Disk(files)
        self._luck = 0
        self._process = ""

    def send(self, to: str, method: str, *arguments: Any) -> None:
        """Calls a method of another server, maybe. Its first argument is the sender."""
        act("send", to, method, encode(arguments))

    def after(self, milliseconds: int, method: str, *arguments: Any) -> None:
        """Calls one of your own methods later, unless you crash before."""
        act("after", str(max(0, min(int(milliseconds), 1 << 30))), method, encode(arguments))

    def reply(self, client: str, value: Any = None) -> None:
        act("reply", client, "", encode(value))

    def refuse(self, client: str, reason: str = "") -> None:
        """Promises that the request had no effect, and never will."""
        act("refuse", client, "", encode(str(reason)))

    def random(self, bound: int) -> int:
        """A number from 0 to bound - 1."""
        if not 0 < bound <= 1 << 63:
            raise Misuse(f"random needs a bound from 1 to 2**63, not {bound}")
        self._luck = bits = (self._luck + 0x9E3779B97F4A7C15) & BITS
        bits = (bits ^ bits >> 30) * 0xBF58476D1CE4E5B9 & BITS
        bits = (bits ^ bits >> 27) * 0x94D049BB133111EB & BITS
        return ((bits ^ bits >> 31) >> 1) % bound

    def log(self, event: str, *details: Any) -> None:
        """Shows something in the story. Some labs also check it."""
        act("log", event, "", encode(details))


class Printing:
    """Takes the place of standard output. Replays show what a call printed."""

    def write(self, text: str) -> int:
        if Now.shown and Now.printed < 300:
            did.append(f"print\t\t\t{encode(text[:300])}\n")
        Now.printed += len(text)
        if Now.printed > BYTES_MAX:
            Now.printed = 0
            raise Misuse("one call prints more than 1 MiB")
        return len(text)

    def flush(self) -> None:
        pass


def shown(value: Any, depth: int = 0) -> Any:
    """A copy that JSON can write."""
    if value is None or isinstance(value, (bool, str)) or type(value) is int:
        return value
    if isinstance(value, enum.Enum):
        return value.name
    if depth > 5 or callable(value):
        return "…"
    if isinstance(value, (dict, frozendict)):
        return {str(key): shown(each, depth + 1) for key, each in value.items()}
    if isinstance(value, (set, frozenset)):
        return sorted((shown(each, depth + 1) for each in value), key=str)
    if isinstance(value, (list, tuple, collections.deque)):
        return [shown(each, depth + 1) for each in value]
    if hasattr(value, "__dict__"):
        return {name: shown(each, depth + 1) for name, each in fields(value)}
    return value if isinstance(value, float) and abs(value) < 1e300 else repr(value)


def fields(server: Any) -> list[tuple[str, Any]]:
    own = getattr(server, "__dict__", {})
    return [(name, it) for name, it in own.items() if not isinstance(it, (World, Disk)) and not callable(it)]


def shared(module: types.ModuleType) -> dict[str, str]:
    """The global variables and class attributes. On real servers, each would have its own."""
    found = {}
    for name, value in vars(module).items():
        if isinstance(value, type):
            if value.__module__ == module.__name__ and not issubclass(value, enum.Enum):
                found.update((f"{name}.{key}", repr(each)) for key, each in vars(value).items() if is_data(key, each))
        elif is_data(name, value):
            found[name] = repr(getattr(value, "__dict__", None) or value)
    return found


def is_data(name: str, value: Any) -> bool:
    from_library = type(value).__module__ in ("logging", "typing")
    is_import = isinstance(value, (types.ModuleType, types.LazyImportType))
    return not (name.startswith("__") or callable(value) or is_import or from_library)


def own_hash(value: Any) -> int:
    """Each process of Python hashes strings in its own way, and each start of a server is a new process."""
    return builtins.hash((Now.process, value) if has_text(value) else value)


def has_text(value: Any) -> bool:
    if isinstance(value, frozendict):
        return has_text(tuple(value.items()))
    return isinstance(value, (str, bytes)) or isinstance(value, (tuple, frozenset)) and any(map(has_text, value))


def handler(server: Any, method: str, arguments: list[Any]) -> Callable[..., Any]:
    """Finds new_id for newId, too."""
    found = getattr(server, method, None)
    if not callable(found):
        found = getattr(server, spellings.get(method, method), None)
    if not callable(found):
        wanted = method.replace("_", "").lower()
        names = [it for it in dir(type(server)) if it.replace("_", "").lower() == wanted and callable(getattr(server, it))]
        if not names:
            hidden = f", because the attribute {method} hides it" if hasattr(server, method) else ""
            raise Misuse(f"there's no method {method} for {encode(arguments):.80}{hidden}")
        spellings[method] = names[0]
        found = getattr(server, names[0])
    return found


def misfit(method: Callable[..., Any], name: str, arguments: list[Any]) -> str | None:
    signature = inspect.signature(method, annotation_format=annotationlib.Format.FORWARDREF)
    try:
        signature.bind(*arguments)
    except TypeError:
        return f"{name}{signature} can't be called with {encode(arguments):.80}"
    return None


def line_in(file: str, frames: traceback.StackSummary) -> int:
    return ([0] + [it.lineno or 0 for it in frames if it.filename.endswith("/" + file)])[-1]


def described(mistake: BaseException) -> str:
    if isinstance(mistake, Misuse):
        return f"{mistake}."
    if isinstance(mistake, RecursionError):
        return "a method calls itself without end."
    return f"{type(mistake).__name__}: {str(mistake):.200}".removesuffix(": ")


def watch(file: str) -> None:
    """Reports a call that has used a second of processor time, and ends the program."""
    seen = collections.deque([-1, -2], maxlen=2)

    def look(_: int, frame: types.FrameType | None) -> None:
        if Now.running and seen[0] == seen[1] == Now.number:
            out.write("".join(answers) + f"stuck\t{line_in(file, traceback.extract_stack(frame))}\n")
            out.flush()
            os._exit(0)
        seen.append(Now.number)

    signal.signal(signal.SIGVTALRM, look)
    signal.setitimer(signal.ITIMER_VIRTUAL, 0.5, 0.5)


def call(line: str, kind: type, servers: dict[str, tuple[Any, World]], file: str) -> None:
    place, clock, luck, name, text, *room = line.split("\t")
    arguments = decode(text)[0]
    Now.shown = place[0] == "!"
    place = place.removeprefix("!")
    Now.bytes = Now.printed = Now.read = 0
    Now.room = int(room[0]) if room else None
    method = None
    try:
        if name == "(start)":
            world = World(*arguments)
            world._process = f"{world.me} {clock}"
            world.now, world._luck, Now.process = int(clock), int(luck), world._process
            server = kind(world)
            servers[place] = server, world
        else:
            server, world = servers[place]
            world.now, world._luck, Now.process = int(clock), int(luck), world._process
            method = handler(server, name, arguments)
            method(*arguments)
        if Now.read:
            did.append(f"read\t{min(Now.read, READ_MAX)}\t\tnull\n")
        if Now.shown:
            did.extend(f"knows\t{field}\t\t{encode(shown(value))}\n" for field, value in fields(server))
    except BaseException as mistake:  # also exit()
        at = line_in(file, traceback.extract_tb(mistake.__traceback__))
        sentence = method and isinstance(mistake, TypeError) and misfit(method, name, arguments)
        did.append(f"fail\t{at}\t\t{encode(f'{sentence}.' if sentence else described(mistake))}\n")


def load(file: str, name: str) -> tuple[types.ModuleType, type]:
    try:
        builtins.World, builtins.Disk = World, Disk  # for type annotations
        module = importlib.import_module(file.removesuffix(".py"))
        if not isinstance(getattr(module, name, None), type):
            raise Misuse(f"Onsite needs a class named {name}")
    except BaseException as mistake:
        if isinstance(mistake, SyntaxError):
            at, sentence = mistake.lineno or 0, f"{type(mistake).__name__}: {mistake.msg}"
        else:
            at, sentence = line_in(file, traceback.extract_tb(mistake.__traceback__)), described(mistake)
        out.write(f"refused\t{at}\t{encode(sentence)}\n")
        out.flush()
        os._exit(0)
    for each in (module, sys.modules.get("solution")):
        if each:
            vars(each).setdefault("hash", own_hash)
    return module, getattr(module, name)


def main(file: str, name: str) -> None:
    sys.stdout = sys.stderr = Printing()
    module, kind = load(file, name)
    before = shared(module)
    lazy = {key for key, value in vars(module).items() if isinstance(value, types.LazyImportType)}  # set on first use
    watch(file)
    out.write("ready\n")
    out.flush()
    servers: dict[str, tuple[Any, World]] = {}
    for line in sys.stdin:
        if line != "\n":
            Now.number += 1
            Now.running = True
            call(line, kind, servers, file)
            Now.running = False
            answers.extend(did)
            answers.append("\n")
            did.clear()
            continue
        changed = [key for key, value in shared(module).items() if key not in lazy and before.get(key) != value]
        out.write(f"shared\t{changed[0]}\n" if changed else "".join(answers))
        out.flush()
        answers.clear()


if __name__ == "__main__":
    main(*sys.argv[1:])
