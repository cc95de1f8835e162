"""Prints a line for each member of Python's usual modules and types. LibraryMember.java describes its parts."""

import collections
import importlib
import inspect
import re
import threading

MODULES = "bisect collections functools heapq itertools math random re string threading time"
TYPES = (
    str,
    list,
    dict,
    set,
    collections.deque,
    collections.Counter,
    collections.defaultdict,
    collections.OrderedDict,
    threading.Condition,
    threading.Event,
    threading.Semaphore,
)


def parameters(member: object) -> str:
    if not callable(member):
        return ""
    try:
        text = str(inspect.signature(member))
    except (TypeError, ValueError):  # some functions in C have it only in their documentation
        found = re.search(r"\(.*?\)", (member.__doc__ or "").partition("\n")[0])
        text = found[0] if found else "(...)"
    return re.sub(r"\bself(, /)?(, )?|, /|=<[^>]*>", "", text)


def string_result(name: str) -> str:
    """Finds out what a method of str returns by calling it."""
    for arguments in ((), ("a",), ("a", "b")):
        try:
            result = getattr("a", name)(*arguments)
        except (TypeError, ValueError):
            continue
        return "list[str]" if isinstance(result, list) else type(result).__name__
    return ""


def show(label: str, owner: object) -> None:
    for name in getattr(owner, "__all__", dir(owner)):
        if not name.startswith("_"):
            print(label, name, parameters(getattr(owner, name)), string_result(name) if owner is str else "", sep="\t")


for module in MODULES.split():
    show(module, importlib.import_module(module))
for each in TYPES:
    show(each.__name__ + "#", each)
