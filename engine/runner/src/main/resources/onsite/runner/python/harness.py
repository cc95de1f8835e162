"""Runs one Python submission inside the sandbox: started beforehand, serves one submission, dies.

File descriptor 0 brings the submission and its tests, 1 takes the answers, 2 takes what the submission prints.
The Java package onsite.runner.wire describes the format. The header is that of the Java run worker, with files instead
of classes: a count, then for each file its name and its text as a JSON string, separated by a space.
"""

import bisect
import builtins
import collections.abc
import gc
import heapq
import importlib.machinery
import itertools
import json
import operator
import os
import re
import struct
import sys
import threading
import time
import types
import typing  # most solutions need it, so it is loaded in advance

# How deep calls may nest. A cached call counts twice, so small inputs allow 160,000 levels, and large ones a level for
# each of their values. Endless recursion ends here, and the lower the limit, the sooner.
RECURSION_MIN = 320_000
RECURSION_MAX = 1_000_000
RECURSION_PER_INPUT_BYTE = 4
# Only the part in use takes memory.
THREAD_STACK_BYTES_MAX = 64 << 20
STACK_BYTES = 512 << 20
RECORD = -2  # the kind of a request


LISTS = (list, tuple, collections.deque, range, type({}.keys()), type({}.values()))

# A solution may use the public names of these modules without importing them. Builtins and the names of modules come
# first, and then the first module that has the name. The editor's suggestions (members.py) and projects (python.txt)
# name the same modules.
USUAL = "bisect collections copy dataclasses functools heapq itertools math operator random statistics string typing enum"
MODULES = {*USUAL.split(), *"abc datetime decimal fractions io json re sortedcontainers sys threading time".split()}
SELECTED = {"sortedcontainers": "SortedDict SortedKeyList SortedList SortedSet", "sys": "maxsize setrecursionlimit"}


def public_names(name):
    """Reads `__all__` from the source of a module that isn't loaded, because importing them all takes 20 ms."""
    found = None if name in sys.modules else importlib.machinery.PathFinder.find_spec(name)
    if found and found.origin.endswith(".py"):
        with open(found.origin, encoding="utf-8") as source:
            listed = source.read().partition("\n__all__ = [")[2].partition("]")[0]
        if listed:
            return eval(f"[{listed}]")
    module = __import__(name)
    return getattr(module, "__all__", None) or [each for each in dir(module) if not each.startswith("_")]


MODULE_OF = {name: module for module, names in SELECTED.items() for name in names.split()} | {
    name: module
    for module in reversed(USUAL.split())
    for name in public_names(module)
    if name not in MODULES and not hasattr(builtins, name)
}


def usual_imports(code):
    """The names from MODULE_OF and MODULES that the code uses. Its own definitions and imports will replace them."""
    found, codes = {}, [code]
    while codes:
        code = codes.pop()
        for name in code.co_names:
            if name in found or (name not in MODULE_OF and name not in MODULES):
                continue
            module = imported(MODULE_OF.get(name, name))
            value = getattr(module, name, None) if name in MODULE_OF else module
            if value is not None:
                found[name] = value
        codes.extend(constant for constant in code.co_consts if isinstance(constant, types.CodeType))
    return found


def imported(name):
    """The module. There is a small sortedcontainers for machines that don't have it."""
    try:
        return __import__(name)
    except ImportError:
        if name != "sortedcontainers":
            raise
        module = sys.modules[name] = types.ModuleType(name)
        for each in (SortedKeyList, SortedSet, SortedDict):
            setattr(module, each.__name__, each)
        module.SortedList = SortedKeyList
        sys.modules.update({f"{name}.{part}": module for part in ("sorteddict", "sortedlist", "sortedset")})
        return module


class SortedKeyList:
    """What solutions use of sortedcontainers.SortedList: lists of bounded length, one after the other."""

    LENGTH_MAX = 4_000
    LAST = operator.itemgetter(-1)

    def __init__(self, iterable=None, key=None):
        self.key = key
        self._fill(iterable or ())

    def _fill(self, values):
        values = sorted(values, key=self.key)
        size = self.LENGTH_MAX // 2
        self.parts = [values[i : i + size] for i in range(0, len(values), size)]
        self.length = len(values)
        self.counts = None  # a Fenwick tree of the parts' lengths, built when an index is needed

    def _counts(self):
        if self.counts is None:
            sums = [0, *itertools.accumulate(map(len, self.parts))]
            self.counts = [total - sums[i & (i - 1)] for i, total in enumerate(sums)]
        return self.counts

    def _resize(self, part, change):
        self.length += change
        counts, i = self.counts or (), part + 1
        while i < len(counts):
            counts[i] += change
            i += i & -i

    def _key(self, value):
        return value if self.key is None else self.key(value)

    def _place(self, key, search):
        """The part and the position in it, before or behind equal values."""
        parts = self.parts
        part = search(parts, key, key=self.LAST if self.key is None else lambda values: self.key(values[-1]))
        return part, search(parts[part], key, key=self.key) if part < len(parts) else 0

    def _index(self, part, place):
        counts = self._counts()
        while part:
            place += counts[part]
            part &= part - 1
        return place

    def _at(self, index):
        if index < 0:
            index += self.length
        if not 0 <= index < self.length:
            raise IndexError("list index out of range")
        counts, part, parts = self._counts(), 0, len(self.parts)
        step = 1 << parts.bit_length()
        while step := step >> 1:
            if part + step < parts and counts[part + step] <= index:
                part += step
                index -= counts[part]
        return part, index

    def _drop(self, part, place):
        value = self.parts[part].pop(place)
        if not self.parts[part]:
            del self.parts[part]
            self.counts = None
        self._resize(part, -1)
        return value

    def add(self, value):
        if not self.parts:
            self._fill([value])
            return
        part, place = self._place(self._key(value), bisect.bisect_right)
        if part == len(self.parts):
            part, place = part - 1, len(self.parts[-1])
        values = self.parts[part]
        values.insert(place, value)
        self._resize(part, 1)
        if len(values) > self.LENGTH_MAX:
            half = len(values) // 2
            self.parts.insert(part + 1, values[half:])
            del values[half:]
            self.counts = None

    def update(self, iterable):
        values = list(iterable)
        if len(values) > self.length // 8:
            self._fill([*self, *values])
        else:
            for value in values:
                self.add(value)

    def _find(self, value):
        key = self._key(value)
        part, place = self._place(key, bisect.bisect_left)
        while part < len(self.parts):
            values = self.parts[part]
            while place < len(values):
                if values[place] == value:
                    return part, place
                if key < self._key(values[place]):
                    return None
                place += 1
            part, place = part + 1, 0
        return None

    def discard(self, value):
        found = self._find(value)
        if found:
            self._drop(*found)

    def remove(self, value):
        found = self._find(value)
        if not found:
            raise ValueError(f"{value!r} not in list")
        self._drop(*found)

    def pop(self, index=-1):
        if not self.length:
            raise IndexError("pop index out of range")
        if index == -1:
            return self._drop(len(self.parts) - 1, len(self.parts[-1]) - 1)
        return self._drop(*self._at(index))

    def clear(self):
        self._fill(())

    def copy(self):
        return type(self)(self, key=self.key)

    __copy__ = copy

    def bisect_left(self, value):
        return self._index(*self._place(self._key(value), bisect.bisect_left))

    def bisect_right(self, value):
        return self._index(*self._place(self._key(value), bisect.bisect_right))

    bisect = bisect_right

    def bisect_key_left(self, key):
        return self._index(*self._place(key, bisect.bisect_left))

    def bisect_key_right(self, key):
        return self._index(*self._place(key, bisect.bisect_right))

    bisect_key = bisect_key_right

    def count(self, value):
        return sum(each == value for each in self.irange(value, value))

    def index(self, value, start=0, stop=None):
        found = self._find(value)
        index = self._index(*found) if found else -1
        if index < start or index >= (self.length if stop is None else stop):
            raise ValueError(f"{value!r} is not in list")
        return index

    def irange(self, minimum=None, maximum=None, inclusive=(True, True), reverse=False):
        first = 0 if minimum is None else self.bisect_left(minimum) if inclusive[0] else self.bisect_right(minimum)
        end = len(self) if maximum is None else self.bisect_right(maximum) if inclusive[1] else self.bisect_left(maximum)
        return self.islice(first, end, reverse)

    def islice(self, start=None, stop=None, reverse=False):
        start, stop, _ = slice(start, stop).indices(self.length)
        if reverse:
            return map(self.__getitem__, range(stop - 1, start - 1, -1))
        return self._from(start, stop)

    def _from(self, start, stop):
        if start >= stop:
            return
        part, place = self._at(start)
        left = stop - start
        while left > 0:
            values = self.parts[part][place : place + left]
            yield from values
            left -= len(values)
            part, place = part + 1, 0

    def __getitem__(self, index):
        if isinstance(index, slice):
            start, stop, step = index.indices(self.length)
            return list(self._from(start, stop)) if step == 1 else list(self)[index]
        if index == 0 and self.parts:
            return self.parts[0][0]
        if index == -1 and self.parts:
            return self.parts[-1][-1]
        part, place = self._at(index)
        return self.parts[part][place]

    def __delitem__(self, index):
        if isinstance(index, slice):
            values = list(self)
            del values[index]
            self._fill(values)
        else:
            self._drop(*self._at(index))

    def __contains__(self, value):
        return self._find(value) is not None

    def __len__(self):
        return self.length

    def __iter__(self):
        return (value for values in self.parts for value in values)

    def __reversed__(self):
        return (value for values in reversed(self.parts) for value in reversed(values))

    def __add__(self, other):
        return type(self)([*self, *other], key=self.key)

    def __eq__(self, other):
        return list(self) == list(other) if hasattr(other, "__iter__") else NotImplemented

    __hash__ = None

    def __lt__(self, other):
        return list(self) < list(other)

    def __repr__(self):
        return f"SortedList({list(self)!r})"


class SortedSet(SortedKeyList):
    """What solutions use of sortedcontainers.SortedSet."""

    def _fill(self, values):
        self.members = set(values)
        super()._fill(self.members)

    def add(self, value):
        if value not in self.members:
            self.members.add(value)
            super().add(value)

    def _drop(self, part, place):
        value = super()._drop(part, place)
        self.members.discard(value)
        return value

    def update(self, *iterables):
        super().update({value for values in iterables for value in values} - self.members)

    def __contains__(self, value):
        return value in self.members

    def __or__(self, other):
        return type(self)(self.members | set(other), key=self.key)

    def __and__(self, other):
        return type(self)(self.members & set(other), key=self.key)

    def __sub__(self, other):
        return type(self)(self.members - set(other), key=self.key)

    union, intersection, difference = __or__, __and__, __sub__

    def __eq__(self, other):
        return self.members == set(other)

    def __repr__(self):
        return f"SortedSet({list(self)!r})"


class SortedKeys(collections.abc.KeysView):
    """Copies nothing, because solutions ask for keys()[0] in every step of a loop."""

    def __getitem__(self, index):
        return self._mapping.order[index]

    def index(self, key):
        return self._mapping.order.index(key)


class SortedValues(collections.abc.ValuesView):
    def __getitem__(self, index):
        keys = self._mapping.order[index]
        return [self._mapping[key] for key in keys] if isinstance(index, slice) else self._mapping[keys]


class SortedItems(collections.abc.ItemsView):
    def __getitem__(self, index):
        keys = self._mapping.order[index]
        return [(key, self._mapping[key]) for key in keys] if isinstance(index, slice) else (keys, self._mapping[keys])


class SortedDict(dict):
    """What solutions use of sortedcontainers.SortedDict."""

    def __init__(self, *arguments, **named):
        key = arguments[0] if arguments and (arguments[0] is None or callable(arguments[0])) else None
        super().__init__(*arguments[1 if arguments and (arguments[0] is None or callable(arguments[0])) else 0 :], **named)
        self.order = SortedKeyList(super().keys(), key=key)

    def __setitem__(self, key, value):
        if key not in self:
            self.order.add(key)
        super().__setitem__(key, value)

    def __delitem__(self, key):
        super().__delitem__(key)
        self.order.remove(key)

    def pop(self, key, *default):
        if key in self:
            self.order.remove(key)
        return super().pop(key, *default)

    def popitem(self, index=-1):
        key = self.order.pop(index)
        return key, super().pop(key)

    def peekitem(self, index=-1):
        key = self.order[index]
        return key, self[key]

    def setdefault(self, key, default=None):
        if key not in self:
            self[key] = default
        return self[key]

    def update(self, *arguments, **named):
        for key, value in dict(*arguments, **named).items():
            self[key] = value

    def clear(self):
        super().clear()
        self.order.clear()

    def copy(self):
        return type(self)(self.order.key, self)

    def __iter__(self):
        return iter(self.order)

    def __reversed__(self):
        return reversed(self.order)

    def keys(self):
        return SortedKeys(self)

    def values(self):
        return SortedValues(self)

    def items(self):
        return SortedItems(self)

    def bisect_left(self, key):
        return self.order.bisect_left(key)

    def bisect_right(self, key):
        return self.order.bisect_right(key)

    bisect = bisect_right

    def index(self, key):
        return self.order.index(key)

    def irange(self, *arguments, **named):
        return self.order.irange(*arguments, **named)

    def __repr__(self):
        return f"SortedDict({dict(self.items())!r})"


class ListNode:
    def __init__(self, val=0, next=None):
        self.val = val
        self.next = next


class TreeNode:
    def __init__(self, val=0, left=None, right=None):
        self.val = val
        self.left = left
        self.right = right


class GraphNode:
    def __init__(self, val=0, neighbors=None):
        self.val = val
        self.neighbors = neighbors if neighbors is not None else []


class RandomNode:
    def __init__(self, x=0, next=None, random=None):
        self.val = x
        self.next = next
        self.random = random


NODES = {"ListNode": ListNode, "TreeNode": TreeNode, "GraphNode": GraphNode, "RandomNode": RandomNode}
TARGETS = {
    "ListNode": lambda node: (node.next,),
    "TreeNode": lambda node: (node.left, node.right),
    "GraphNode": lambda node: list(node.neighbors),
    "RandomNode": lambda node: (node.next, node.random),
}

set_recursion_limit = sys.setrecursionlimit


# The same in JSON and in Python. The results of a class have hundreds of thousands of them.
PLAIN = frozenset(("int", "long", "string", "boolean"))


# how the judge recognizes code that runs, but doesn't match the signature
MISFIT = "Your code compiles, but it doesn't fit this problem: "


# A problem's driver: the code that runs before the solution, the code that runs after it, and the class to call.
DRIVER_GIVEN, DRIVER_CALL, DRIVER_CLASS = "onsite_given.py", "onsite_call.py", "ForOnsite"


class WrongShape(Exception):
    """The answer has no place in the type it is said to have."""


def snake_case(name):
    words = []
    for i, letter in enumerate(name):
        after_small = i > 0 and not name[i - 1].isupper()
        before_small = i > 0 and name[i - 1].isupper() and i + 1 < len(name) and name[i + 1].islower()
        if letter.isupper() and i > 0 and (after_small or before_small):
            words.append("_")
        words.append(letter.lower())
    return "".join(words)


class Method:
    """A method of the signature, parsed from `name(a: int[], b: int) -> int`, perhaps with `knownAs|` in front."""

    def __init__(self, text):
        head, _, tail = text.partition("(")
        parameters, _, result = tail.rpartition(")")
        self.known_as, _, self.name = head.rpartition("|")
        self.parameters = parse_parameters(parameters)
        self.result = result.replace("->", "").strip() or "void"
        self.called = snake_case(self.name)  # what the submission calls it
        self.letters = []  # the indexes of the parameters that it expects as lists of characters

    def __str__(self):
        return f"def {snake_case(self.name)}{written(self.parameters)} -> {hint(self.result)}"

    def arguments(self, test, calls):
        """Reads the arguments of so many calls, and returns an iterator with a tuple for each."""
        columns = [test.column(kind, calls) for _, kind in self.parameters]
        for place in self.letters:
            columns[place] = [list(each) if type(each) is str else [*map(list, each)] for each in columns[place]]
        return zip(*columns) if columns else itertools.repeat(())


def written(parameters):
    return "(" + ", ".join(["self", *(f"{snake_case(name)}: {hint(kind)}" for name, kind in parameters)]) + ")"


def hint(kind):
    """A type of the signature in Python."""
    if element_of(kind):
        return f"list[{hint(element_of(kind))}]"
    return {"long": "int", "double": "float", "boolean": "bool", "string": "str", "void": "None"}.get(kind, kind)


def parse_parameters(text):
    pairs = [part.split(":") for part in text.split(",") if part.strip()]
    return [(name.strip(), kind.strip()) for name, kind in pairs]


def element_of(kind):
    return kind[:-2] if kind.endswith("[]") else kind[5:-1] if kind.startswith("list<") else None


class Test:
    """Reads the values of one test, column by column."""

    NUMBERS = {"int": ("i", 4), "boolean": ("i", 4), "long": ("q", 8), "double": ("d", 8)}

    def __init__(self, body):
        self.unread = memoryview(body)
        self.given = []  # all nodes that were built, in a list for each structure

    def take(self, size):
        taken, self.unread = self.unread[:size], self.unread[size:]
        return taken

    def value(self, kind):
        return self.column(kind, 1)[0]

    def column(self, kind, count):
        if count == 0:
            return []
        if kind in self.NUMBERS:
            code, size = self.NUMBERS[kind]
            numbers = self.take(size * count).cast(code).tolist()
            return list(map(bool, numbers)) if kind == "boolean" else numbers
        if kind in NODES:
            values, links = self.column("int[]", count), self.column("int[]", count)
            return [self.nodes(kind, *table) for table in zip(values, links)]
        ends = list(itertools.accumulate(self.column("int", count), initial=0))
        if kind != "string":
            whole = self.column(element_of(kind), ends[-1])
            return [whole] if count == 1 else [whole[start:end] for start, end in itertools.pairwise(ends)]
        whole = bytes(self.take((ends[-1] + 3) // 4 * 4))
        return [whole[start:end].decode() for start, end in itertools.pairwise(ends)]

    def nodes(self, kind, values, links):
        """Calls the constructor, because a solution may have extended it."""
        nodes = list(map(NODES[kind], values))
        self.given.append(nodes)
        numbered, links = [*nodes, None], iter(links)
        if kind == "ListNode":
            for node, link in zip(nodes, links):
                node.next = numbered[link]
        elif kind == "TreeNode":
            for node, left, right in zip(nodes, links, links):
                node.left, node.right = numbered[left], numbered[right]
        elif kind == "RandomNode":
            for node, link, random in zip(nodes, links, links):
                node.next, node.random = numbered[link], numbered[random]
        else:
            for node, count in zip(nodes, links):
                node.neighbors = [numbered[link] for link in itertools.islice(links, count)]
        return numbered[0]

    def arguments(self, method, place):
        """The arguments of a function. For `node of root`, the others become that tree's nodes with their values."""
        arguments = next(method.arguments(self, 1))
        if not str(place).startswith("node of "):
            return arguments
        tree = self.given[[name for name, _ in method.parameters].index(place.removeprefix("node of "))]
        return [node and next((each for each in tree if each.val == node.val), node) for node in arguments]

    def life(self, constructor, methods):
        """The arguments of a class's constructor, then the method and the arguments of each call."""
        first = [self.value(kind) for _, kind in constructor]
        order = self.value("int[]")
        arguments = [method.arguments(self, self.value("int")) for method in methods]
        return first, [methods[i] for i in order], [next(arguments[i]) for i in order]


class Building:
    """Keeps the garbage collector from looking through a test's new objects, which would count as the solution's time."""

    LARGE_BYTES = 40_000

    def __init__(self, body):
        self.is_large = len(body) > self.LARGE_BYTES

    def __enter__(self):
        if self.is_large:
            gc.collect(1)  # what earlier tests left must not grow old with them
        gc.disable()

    def __exit__(self, *error):
        if self.is_large:  # moves everything to the oldest generation
            gc.freeze()
            gc.unfreeze()
        gc.enable()


def encode(kind, value, given=None):
    """Turns what the submission answers into JSON's own types. `given` has the ids of nodes that are to be marked."""
    if kind in NODES:
        return encode_nodes(kind, value, given)
    element = element_of(kind)
    if element is not None and isinstance(value, LISTS):
        if element in ("int", "long", "string", "boolean"):
            return list(value)
        return [encode(element, each) for each in value]
    if element is not None and hasattr(value, "__iter__") and not isinstance(value, (str, dict, frozendict)):
        raise WrongShape(f"the answer holds a {type(value).__name__} where a list is asked for: wrap it in list(…)")
    if kind == "double" and isinstance(value, float) and (value != value or value in (INFINITY, -INFINITY)):
        return "NaN" if value != value else "Infinity" if value > 0 else "-Infinity"
    return value


def joined(letters):
    """The string that a list of characters stands for. Anything else stays as it is, and is a wrong answer."""
    is_text = isinstance(letters, list) and all(type(each) is str and len(each) == 1 for each in letters)
    return "".join(letters) if is_text else letters


# answers of these kinds no later call can change
UNCHANGING = ("int", "long", "double", "boolean", "string", "void")


def encode_result(kind, value, given=None):
    if value is None and kind not in NODES:
        raise WrongShape("it returned None, so a return is missing on some path. Printing an answer doesn't return it")
    return value if kind in PLAIN else encode(kind, value, given)


INFINITY = float("inf")


def encode_nodes(kind, first, given):
    """The table of all nodes that can be reached, or just the values of a list without a cycle."""
    node, values = first, []
    try:
        if first is None or (kind == "ListNode" and given is None):
            known, next_known = None, 1000
            while node is not None and node is not known:
                if len(values) == next_known:  # if this node comes again, the list has a cycle
                    known, next_known = node, 2 * next_known
                values.append(node.val)
                node = node.next
            if node is None:
                return values
        nodes, numbers, values, links = [first], {id(first): 0}, [], []
        targets_of, count = TARGETS[kind], 1
        for node in nodes:
            values.append(node.val)
            targets = targets_of(node)
            if kind == "GraphNode":
                links.append(len(targets))
            for target in targets:
                number = -1 if target is None else numbers.setdefault(id(target), count)
                if number == count:
                    nodes.append(target)
                    count += 1
                links.append(number)
    except AttributeError:
        raise WrongShape(f"the answer holds a {type(node).__name__} where a {kind} is asked for") from None
    return {kind: values, "links": links, "given": [i for i, node in enumerate(nodes) if id(node) in given] if given else []}


def alike(one, other):
    """Whether two names are the same to people, like two_sum, twoSum and TwoSum."""
    return one.replace("_", "").lower() == other.replace("_", "").lower()


def exact_first(names, method):
    """Sorts names so that a helper such as `_twoSum` comes after `two_sum` and `twoSum`."""
    asked = snake_case(method.name)
    return sorted(names, key=lambda name: (name != asked, name != method.name, name.startswith("_")))


def is_called(name, asked, known_as):
    return alike(name, asked) or (known_as != "" and alike(name, known_as))


def bare(function):
    """Returns a function without its decorators, such as @cache."""
    return getattr(function, "__wrapped__", function)


class Entry:
    """Finds what the signature requires in a submission, or lists the changes that are needed.

    Solutions from elsewhere have names of their own: the class of a function may have any name or be missing, and a
    method may have the name by which most people know it.
    """

    def __init__(self, module, class_name, constructor, methods, source):
        self.source = source
        self.known_as, _, self.class_name = class_name.rpartition("|")
        self.constructor = constructor
        self.methods = methods
        self.changes = []
        self.doubt = ""  # a change that type hints suggest, which matters only if the first test fails
        self.doubts_parameters = False
        own = {
            name: value
            for name, value in vars(module).items()
            if getattr(value, "__module__", "") == module.__name__
        }
        self.functions = {name: value for name, value in own.items() if isinstance(bare(value), types.FunctionType)}
        self.found = self.find([value for value in own.values() if isinstance(value, type)])

    def find(self, classes):
        """Returns the class, and sets what its methods are called; None if something has to change."""
        meant = [each for each in classes if is_called(each.__name__, self.class_name, self.known_as)]
        classes = meant + [each for each in classes if each not in meant]
        if self.constructor is None:
            functions = exact_first(self.functions, self.methods[0])
            classes += [self.wrapped(name, self.functions[name]) for name in functions]
        nearest = 0
        for each in classes:
            names = [name for base in each.__mro__[:-1] for name in vars(base) if not name.startswith("__")]
            used = set()
            changes = [change for method in self.methods for change in self.bind(each, names, method, used)]
            if self.constructor is not None and each not in meant:
                changes.insert(0, f"rename class {each.__name__} to {self.class_name}")
            if self.constructor is not None:
                changes += self.initializer(each)
            if not changes:
                method = self.methods[0]
                if self.constructor is None and self.contradicts(each, method.called, method):
                    self.doubt = f"change {head(getattr(each, method.called))} to {method}"
                    self.doubts_parameters = self.contradicts(each, method.called, method, result=False)
                return each
            there = 1 + sum(method.called != "" for method in self.methods)
            if there > nearest:
                nearest, self.changes = there, changes
            if each in meant and there > 1:
                break
        if not classes:
            self.changes = [f"write class {self.class_name} with {' and '.join(map(str, self.methods))}"]
        return None

    def initializer(self, found):
        line = f"def __init__{written(self.constructor)}"
        if "__init__" in vars(found):
            return self.misfit(found, "__init__", self.constructor, line)
        takes_nothing = found.__init__ is object.__init__ and found.__new__ is object.__new__
        return [f"add {line}"] if self.constructor and takes_nothing else []

    @staticmethod
    def wrapped(name, function):
        """Creates a class for a function outside of any class, which may still have its self parameter."""
        takes_self = bare(function).__code__.co_varnames[:1] == ("self",)
        method = function if takes_self else staticmethod(function)
        return type("Solution", (), {name: method})

    def bind(self, found, names, method, used):
        """Looks for a method by its name or the one most people know; returns what has to change.

        `used` collects the methods that another change already uses.
        """
        asked = snake_case(method.name)
        there = exact_first([name for name in names if is_called(name, method.name, method.known_as)], method)
        method.called = there[0] if there else ""
        if there:
            return self.misfit(found, there[0], method.parameters, str(method), method)
        others = [
            name
            for name in names
            if isinstance(getattr(found, name), types.FunctionType)
            and name not in used
            and not any(is_called(name, each.name, each.known_as) for each in self.methods)
        ]
        fitting = [
            name
            for name in others
            if not self.misfit(found, name, method.parameters, str(method)) and not self.contradicts(found, name, method)
        ]
        if len(fitting) == 1:
            used.add(fitting[0])
            return [f"rename {fitting[0]} to {asked}"]
        if len(others) == 1:
            used.add(others[0])
            return [f"change {head(getattr(found, others[0]))} to {method}"]
        accepted = self.constructor is None or is_called(found.__name__, self.class_name, self.known_as)
        return [f"add {method} to class {found.__name__ if accepted else self.class_name}"]

    @staticmethod
    def parameters(found, name):
        """The names of a method's parameters without self."""
        code = getattr(found, name).__code__
        bound = not any(isinstance(vars(base).get(name), staticmethod) for base in found.__mro__)
        return code.co_varnames[bound : code.co_argcount]

    def contradicts(self, found, name, method, result=True):
        """Whether the type hints of a method name other types than the signature. They may be wrong."""
        function = getattr(found, name)
        if not isinstance(function, types.FunctionType):
            return False
        pairs = [*zip(self.parameters(found, name), [kind for _, kind in method.parameters])]
        if result and method.result != "void":
            pairs.append(("return", method.result))
        return any(
            CLEAR_HINT.fullmatch(there) and there != hint(kind) and (there, hint(kind)) not in INTERCHANGEABLE
            for there, kind in [(hinted(function, each), kind) for each, kind in pairs]
        )

    def misfit(self, found, name, asked, line, method=None):
        """Compares the number of parameters, and their order if names and type hints show it."""
        function = getattr(found, name)
        if not isinstance(function, types.FunctionType):
            return [] if callable(function) else [f"make {name} a method: {line}"]
        code = function.__code__
        names = self.parameters(found, name)
        least = len(names) - len(function.__defaults__ or ())
        takes_any = code.co_flags & 4
        if len(asked) < least or (len(asked) > len(names) and not takes_any):
            return [f"change {head(function)} to {line}"]
        kinds = [hint(kind) for _, kind in asked]
        by_name = {snake_case(name): hint(kind) for name, kind in asked}
        hints = [hinted(function, each) or by_name.get(snake_case(each), "") for each in names[: len(asked)]]
        if hints != kinds and sorted(hints) == sorted(kinds):
            return [f"change the order of the parameters: {line}"]
        if method is not None:
            method.letters = [i for i, kind in enumerate(kinds[: len(names)]) if self.takes_letters(function, names[i], kind)]
        return []

    def takes_letters(self, function, name, kind):
        """Whether it expects lists of characters for strings. Without a type hint, it shows by assigning to a cell."""
        if kind not in ("str", "list[str]"):
            return False
        if hinted(function, name):
            return hinted(function, name) == f"list[{kind}]"
        return kind == "list[str]" and re.search(rf"\b{name}\[[^\n=]*]\[[^\n=]*]\s*=[^=]", self.source) is not None


def head(function):
    code = function.__code__
    return f"def {function.__name__}({', '.join(code.co_varnames[: code.co_argcount])})"


# Hints that leave no doubt about a type, and pairs of a hint and a type that fit all the same.
CLEAR_HINT = re.compile(rf"(list\[)*(int|float|bool|str|None|{'|'.join(NODES)})\]*")
INTERCHANGEABLE = {("int", "float"), ("list[list[str]]", "list[str]"), ("list[str]", "str")}


def hinted(function, name):
    """The type of a parameter, or of the result if the name is "return".

    It comes from the annotation or from a docstring line `:type name: …` or `:rtype: …`; empty if there is neither.
    """
    try:
        text = spelled_out(function.__annotations__.get(name, ""))
    except Exception:  # annotations are evaluated only now
        text = ""
    if text == "" and function.__doc__:
        _, _, rest = function.__doc__.partition(":rtype:" if name == "return" else f":type {name}:")
        text = rest.partition("\n")[0].strip()
    text = re.sub(r"\w+\.|['\"]| \| None", "", text).replace("List[", "list[")
    return re.sub(r"^Optional\[(.*)]$", r"\1", text)


def spelled_out(annotation, depth=0):
    """An annotation as text, with the values of `type` aliases in place of their names."""
    if depth > 5:  # an alias may refer to itself
        return "..."
    if isinstance(annotation, typing.TypeAliasType):
        return spelled_out(annotation.__value__, depth + 1)
    if typing.get_origin(annotation) is list and typing.get_args(annotation):
        return f"list[{spelled_out(typing.get_args(annotation)[0], depth + 1)}]"
    return annotation.__name__ if type(annotation) is type else str(annotation)


def plain(value):
    """The default of json.dumps: what is no JSON is no answer."""
    raise WrongShape(f"the answer holds a {type(value).__name__}")


class Session:
    def __init__(self, lines, answers):
        self.lines = lines
        self.answers = answers
        self.nonce = ""
        self.testing = False
        self.weighing = False
        self.provided = {}  # what the submission uses without importing it
        self.doubt = ""
        self.doubts_parameters = False

    def read(self):
        return self.lines.readline().decode("utf-8").rstrip("\n")

    def frames(self):
        while len(head := self.lines.read(8)) == 8:
            kind, size = struct.unpack("<ii", head)
            yield kind, self.lines.read(size)

    def send(self, kind, nanos, payload):
        if kind in ("ok", "error", "wrong"):
            self.doubt = ""
        line = f"{self.nonce} {kind} {nanos} {payload}".replace("\n", " ") + "\n"
        self.answers.write(line.encode("utf-8", "surrogatepass"))
        self.answers.flush()

    def run(self):
        threading.stack_size(0)  # the submission's own threads are of the usual size
        bound_thread_stacks()
        self.nonce = self.read()
        place = ""
        if self.read() == "function":
            place, method = self.read(), Method(self.read())
            test = lambda found, body: self.call(found, method, place, body)
            weighed = lambda found, body: self.prepared(found, method, place, body)
            class_name, constructor, methods = "Solution", None, [method]
            if "(" in place:  # a round trip: a second method takes what the first one returns
                place = Method(place)
                methods.append(place)
        else:
            class_name, constructor = self.read(), parse_parameters(self.read())
            methods = [Method(self.read()) for _ in range(int(self.read()))]
            test = lambda found, body: self.life(found, constructor, methods, body)
            weighed = lambda found, body: self.lived(found, constructor, methods, body)
        # most people call both of these Node
        usual = RandomNode if any("RandomNode" in str(method) for method in methods) else GraphNode
        self.nodes = {**NODES, "Node": usual}
        files = []
        for _ in range(int(self.read())):
            name, _, text = self.read().partition(" ")
            files.append((name, json.loads(text)))
        self.file_names = {name for name, _ in files} - {DRIVER_GIVEN, DRIVER_CALL}
        found = self.load(files, class_name, constructor, methods)
        if found is None:
            return
        if isinstance(place, Method):  # loaded once more, so that both methods share no global variables
            place.owner = self.load(files, class_name, constructor, methods)
        for index, (kind, body) in enumerate(self.frames()):
            mark(self.nonce, index)
            set_recursion_limit(min(RECURSION_MAX, RECURSION_MIN + RECURSION_PER_INPUT_BYTE * len(body)))
            self.testing = True
            try:
                if kind == RECORD:
                    self.record(test, found, body)
                elif kind:
                    self.weigh(weighed, found, body)
                else:
                    self.stop_weighing()
                    test(found, body)
            except WrongShape as wrong:
                flush()
                self.tell_doubt(wrong)
                self.send("wrong", 0, str(wrong))
            except OSError:
                raise
            except BaseException as error:  # the answer is an object of the submission's own, and fails when it is read
                self.failed(error, time.thread_time_ns())
            self.testing = False
        self.send("end", 0, "")

    def load(self, files, class_name, constructor, methods):
        """Compiles and runs the files; the main one last, so that it can import the others."""
        module = None
        sources = dict(files)
        ordered = sorted(self.file_names, key=lambda name: (name == "solution.py", name))
        try:
            given = dict(self.nodes)
            exec(compile(sources.get(DRIVER_GIVEN, ""), DRIVER_GIVEN, "exec"), given)
            for name in ordered:
                code = compile(sources[name], name, "exec", dont_inherit=True)
                module = types.ModuleType(name[:-3] if name.endswith(".py") else name)
                usual = usual_imports(code)
                self.provided |= usual
                module.__dict__.update(usual, **given)
                sys.modules[module.__name__] = module
                exec(code, module.__dict__)
            if DRIVER_CALL in sources:
                exec(compile(sources[DRIVER_CALL], DRIVER_CALL, "exec"), module.__dict__)
                class_name = DRIVER_CLASS
        except (SyntaxError, ValueError) as error:
            self.send("compile", 0, json.dumps({
                "file": getattr(error, "filename", None) or "",
                "line": getattr(error, "lineno", None) or 0,
                "column": getattr(error, "offset", None) or 0,
                "message": getattr(error, "msg", None) or str(error),
            }))
            return None
        except ModuleNotFoundError as error:
            self.send("compile", 0, json.dumps({**json.loads(self.described(error)), "type": ""}))
            return None
        except BaseException as error:
            flush()
            self.send("load", 0, self.described(error))
            return None
        entry = Entry(module, class_name, constructor, methods, "\n".join(sources.values()))
        if entry.found is None:
            self.send("entry", 0, MISFIT + "; ".join(entry.changes))
        self.doubt, self.doubts_parameters = entry.doubt, entry.doubts_parameters
        return entry.found

    def call(self, found, method, place, body):
        with Building(body):
            test = Test(body)
            arguments = test.arguments(method, place)
        before = time.thread_time_ns()
        try:
            result = self.called(found, method, place, arguments)
        except BaseException as error:
            self.failed(error, before)
            return
        nanos = time.thread_time_ns() - before
        flush()
        gc.disable()
        other = repr if str(place).endswith("[:return]") else plain  # beyond a prefix, there may be anything
        self.send("ok", nanos, dumped(self.answer(method, place, arguments, result, test), other))

    @staticmethod
    def called(found, method, place, arguments):
        result = getattr(found(), method.called)(*arguments)
        return getattr(place.owner(), place.called)(result) if isinstance(place, Method) else result

    @staticmethod
    def answer(method, place, arguments, result, test):
        if isinstance(place, Method):
            return encode_result(place.result, result)
        if place == "return" or place.startswith("node of "):
            return encode_result(method.result, result)
        given = {id(node) for nodes in test.given for node in nodes} if place.startswith("copy of ") else None
        name = place.removeprefix("copy of ").removesuffix("[:return]")
        position = [name for name, _ in method.parameters].index(name)
        if place.endswith("[:return]") and (not isinstance(result, int) or isinstance(result, bool)):
            raise WrongShape(f"it returned {result!r:.100}, but {name} has {len(arguments[position])} elements")
        kind, changed = method.parameters[position][1], arguments[position]
        if position in method.letters:
            changed = joined(changed) if kind == "string" else [*map(joined, changed)]
        argument = encode(kind, changed)
        return argument if place == name else [encode_result(method.result, result, given), argument]

    def life(self, found, constructor, methods, body):
        with Building(body):
            first, calls, arguments = Test(body).life(constructor, methods)
        results = []
        before = time.thread_time_ns()
        try:
            target = found(*first)
            for method, given in zip(calls, arguments):
                result = getattr(target, method.called)(*given)
                if method.result not in UNCHANGING:  # later calls may change it: it is kept as it was returned
                    stopped = time.thread_time_ns()
                    result = encode_result(method.result, result)
                    before += time.thread_time_ns() - stopped
                results.append(result)
        except WrongShape:
            raise
        except BaseException as error:
            self.failed(error, before)
            return
        nanos = time.thread_time_ns() - before
        flush()
        gc.disable()
        for i, method in enumerate(calls):
            kind = method.result
            if kind == "void":
                results[i] = None
            elif results[i] is None or kind == "double":
                results[i] = encode_result(kind, results[i])
        self.send("ok", nanos, dumped(results))

    def record(self, test, found, body):
        """Runs a test, and sends a snapshot of each step. The recorder is loaded only now: few runs need it."""
        recorder = {}
        with open(os.path.join(os.path.dirname(__file__), "recorder.py"), encoding="utf-8") as source:
            exec(source.read(), recorder)
        steps = itertools.count(1)

        def send(snapshot):
            self.send("step", 0, snapshot)
            mark(self.nonce, next(steps))

        sys.settrace(recorder["Recorder"](self.file_names, self.provided, send))
        test(found, body)
        sys.settrace(None)

    def weigh(self, weighed, found, body):
        """What a test needs of the heap, its input included: the most that is held at a time, to the byte.

        The answer has that number as both bounds, and then the input's share.
        """
        import tracemalloc

        self.weighing = True
        if not tracemalloc.is_tracing():
            tracemalloc.start()
        # Garbage that is freed during the call would hide what the call needs. A full collection would also empty the
        # free lists, and refilling them would distort small sizes.
        gc.collect(1)
        before, _ = tracemalloc.get_traced_memory()
        run = weighed(found, body)
        with_input, _ = tracemalloc.get_traced_memory()
        tracemalloc.reset_peak()
        try:
            run()
        except BaseException as error:
            self.failed(error, time.thread_time_ns())
            return
        _, most = tracemalloc.get_traced_memory()
        flush()
        self.send("ok", 0, f"[{most - before},{most - before},{max(0, with_input - before)}]")

    def stop_weighing(self) -> None:
        """Tracing would slow down the tests that are timed afterward."""
        if self.weighing:
            sys.modules["tracemalloc"].stop()
            self.weighing = False

    @staticmethod
    def prepared(found, method, place, body):
        arguments = Test(body).arguments(method, place)
        return lambda: Session.called(found, method, place, arguments)

    @staticmethod
    def lived(found, constructor, methods, body):
        first, calls, arguments = Test(body).life(constructor, methods)

        def run():
            target = found(*first)
            return [getattr(target, method.called)(*given) for method, given in zip(calls, arguments)]

        return run

    def deadlocked(self, frame):
        """Says of the test that is being run that it can never end. Called from another thread."""
        line = 0
        while frame is not None and not line:
            if frame.f_code.co_filename in self.file_names:
                line = frame.f_lineno
            frame = frame.f_back
        flush()
        self.send("error", 0, json.dumps({"type": "onsite.Deadlock", "message": "", "line": line}))
        os._exit(0)

    def failed(self, error, before):
        nanos = time.thread_time_ns() - before
        flush()
        self.tell_doubt(error)
        self.send("error", nanos, self.described(error))

    def tell_doubt(self, error):
        """If the first test fails by a wrong type, tells what the submission's type hints contradict."""
        kinds = (AttributeError, TypeError, WrongShape) if self.doubts_parameters else WrongShape
        if self.doubt and isinstance(error, kinds):
            self.send("doubt", 0, MISFIT + self.doubt)

    def described(self, error):
        """The error with the last line of the submission on the way to it."""
        file, line = "", 0
        step = error.__traceback__
        while step is not None:
            name = step.tb_frame.f_code.co_filename
            if name in self.file_names:
                file, line = name, step.tb_lineno
            step = step.tb_next
        try:
            message = str(error)[:2000]
        except BaseException:
            message = ""
        if isinstance(error, SystemExit):
            message = "the submission called exit()"
        if isinstance(error, ModuleNotFoundError) and error.name:
            message = f"the library {error.name} is missing: Onsite has Python's standard library and sortedcontainers"
        return json.dumps({"type": type(error).__name__, "message": message, "file": file, "line": line})


class DeadlockWatch(threading.Thread):
    """Tells when a submission can never go on: every one of its threads waits, without a time limit, for another.

    What a thread waits in is read from the kernel. Waiting is only called a deadlock after several looks in a row have
    seen the same: a thread that was woken but has not had a processor yet looks as if it waited.
    """

    LOOK_SECONDS = 0.25
    LOOKS = 10
    FUTEX = {"x86_64": "202", "aarch64": "98"}.get(os.uname().machine)

    def __init__(self, session):
        super().__init__(name="deadlock-watch", daemon=True)
        self.session = session
        self.submission = 0

    def run(self):
        before, alike = None, 0
        while alike < self.LOOKS:
            time.sleep(self.LOOK_SECONDS)
            flush()  # shows an unfinished line too, if the submission is killed now
            # A look takes 11 KiB, which would count as the submission's while it's weighed.
            now = self.waiting() if self.session.testing and not self.session.weighing else None
            alike = alike + 1 if now is not None and now == before else 0
            before = now
        frame = sys._current_frames().get(self.submission)
        self.session.deadlocked(frame)

    def waiting(self):
        """What each other thread waits in and what it has run so far, or None if one of them does not wait for ever."""
        waits = []
        try:
            for task in sorted(os.listdir("/proc/self/task")):
                if int(task) == threading.get_native_id():
                    continue
                with open(f"/proc/self/task/{task}/syscall") as file:
                    call = file.read().split()
                if len(call) < 5 or call[0] != self.FUTEX or int(call[4], 16) != 0:
                    return None
                with open(f"/proc/self/task/{task}/status") as file:
                    switches = [line for line in file if "ctxt_switches" in line]
                waits.append((task, call, switches))
        except (OSError, ValueError):
            return None
        return waits


def dumped(value, other=plain):
    try:
        return json.dumps(value, separators=(",", ":"), ensure_ascii=False, default=other, allow_nan=True)
    except (ValueError, TypeError, RecursionError) as error:
        raise WrongShape(f"the answer can't be written down: {error}") from None


def flush():
    """Prints stay in order even where the submission replaced sys.stdout."""
    for stream in (sys.stdout, sys.stderr):
        try:
            stream.flush()
        except BaseException:
            pass


def mark(nonce, index):
    """Tells the judge, in the stream of what is printed, where the prints of the next test begin."""
    flush()
    os.write(2, f"\x01{nonce} {index}\n".encode())


def address_space_bytes():
    """The size of this process's address space. Without /proc, it's the lowest limit that lets one more page be mapped."""
    import mmap
    import resource

    try:
        with open("/proc/self/statm") as statm:
            return int(statm.read().split()[0]) * mmap.PAGESIZE
    except OSError:
        if sys.platform != "linux":
            raise  # macOS doesn't enforce the limit, so the judge watches memory from outside
    before = resource.getrlimit(resource.RLIMIT_AS)
    low, high = 0, 1 << 36
    while high - low > 1 << 20:
        middle = (low + high) // 2
        try:
            resource.setrlimit(resource.RLIMIT_AS, (middle, before[1]))
            mmap.mmap(-1, mmap.PAGESIZE).close()
            high = middle
        except ValueError:  # above the hard limit
            high = middle
        except (OSError, MemoryError):
            low = middle
        finally:
            resource.setrlimit(resource.RLIMIT_AS, before)
    return high


def bound_memory(limit_bytes):
    """A bound on the address space turns exhaustion into a MemoryError that can be told from other ends."""
    import resource

    held = address_space_bytes()
    try:
        resource.setrlimit(resource.RLIMIT_AS, (held + STACK_BYTES + limit_bytes, held + STACK_BYTES + limit_bytes))
    except (ValueError, OSError):
        pass


def bound_thread_stacks():
    """Lets solutions start a thread with an enormous stack, a habit from sites that allow little recursion.

    The memory limit would reject the largest stacks, and no solution needs them here.
    """
    resize = threading.stack_size
    threading.stack_size = lambda size=0: resize(min(size, THREAD_STACK_BYTES_MAX))


def main():
    judge = os.fdopen(os.dup(0), "rb", 1 << 16)
    answers = os.fdopen(os.dup(1), "wb", 1 << 16)
    nothing = os.open(os.devnull, os.O_RDWR)
    os.dup2(nothing, 0)
    os.dup2(2, 1)
    sys.stdout.reconfigure(line_buffering=True)  # a process that is killed has no time to flush
    heapq.heapify([])
    json.loads(json.dumps([1, "a", None]))
    session = Session(judge, answers)
    watch = DeadlockWatch(session)
    watch.start()
    try:
        bound_memory(int(sys.argv[1]))
    except (ImportError, OSError):
        pass
    gc.set_threshold(20_000)
    set_recursion_limit(RECURSION_MIN)
    sys.setrecursionlimit = lambda limit: None  # the submission's own limit rarely fits every test
    threading.stack_size(STACK_BYTES)
    answers.write(b"ready\n")
    answers.flush()
    thread = threading.Thread(target=session.run, name="submission")
    thread.start()
    watch.submission = thread.ident
    thread.join()
    flush()
    os._exit(0)


main()
