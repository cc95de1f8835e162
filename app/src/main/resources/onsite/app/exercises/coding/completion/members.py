"""Prints a line for each member of Python's usual modules and types. LibraryMember.java describes its parts."""

import builtins
import importlib
import inspect
import re

# As in the judge's harness.py: the modules whose public names need no import, and other names that don't.
USUAL = "bisect collections copy dataclasses functools heapq itertools math operator random statistics string typing enum"
OTHERS = """abc datetime decimal fractions io json re sortedcontainers sys threading time
    SortedDict SortedKeyList SortedList SortedSet maxsize setrecursionlimit"""
MODULES = f"{USUAL} asyncio json re threading time"
MODULES_OF_TYPES = "builtins collections queue threading"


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


def public(owner: object) -> dict[str, object]:
    names = getattr(owner, "__all__", dir(owner))
    return {name: getattr(owner, name) for name in names if not name.startswith("_") and hasattr(owner, name)}


def show(label: str, owner: object) -> None:
    for name, member in public(owner).items():
        print(label, name, parameters(member), string_result(name) if owner is str else "", sep="\t")


def provided() -> list[str]:
    """The editor's grammar knows only the builtins of older versions, so these include all of them."""
    modules = [builtins, *map(importlib.import_module, USUAL.split())]
    return [*USUAL.split(), *OTHERS.split(), *(name for module in modules for name in public(module))]


for module in MODULES.split():
    show(module, importlib.import_module(module))
for module in MODULES_OF_TYPES.split():
    for name, member in public(importlib.import_module(module)).items():
        if isinstance(member, type) and not issubclass(member, BaseException):
            show(name + "#", member)
for name in provided():
    print("(provided)", name, "", "", sep="\t")
