from typing import NamedTuple


class Entry(NamedTuple):
    """Compares by uses, then by time."""

    uses: int
    time: int
    key: int
    value: int


class LFUCache:
    def __init__(self, capacity: int):
        self._capacity = capacity
        self._entries: dict[int, Entry] = {}
        self._time = 0

    def get(self, key: int) -> int:
        if key not in self._entries:
            return -1
        value = self._entries[key].value
        self.put(key, value)
        return value

    def put(self, key: int, value: int) -> None:
        old = self._entries.pop(key, None)
        if len(self._entries) == self._capacity:
            victim = min(self._entries.values())
            del self._entries[victim.key]
        self._time += 1
        self._entries[key] = Entry(old.uses + 1 if old else 1, self._time, key, value)
