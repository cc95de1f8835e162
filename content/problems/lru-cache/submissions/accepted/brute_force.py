class LRUCache:
    def __init__(self, capacity: int):
        self._capacity = capacity
        self._entries: list[tuple[int, int]] = []  # least recently used first

    def get(self, key: int) -> int:
        for i, (stored, value) in enumerate(self._entries):
            if stored == key:
                self._entries.append(self._entries.pop(i))
                return value
        return -1

    def put(self, key: int, value: int) -> None:
        self._entries = [entry for entry in self._entries if entry[0] != key]
        if len(self._entries) == self._capacity:
            self._entries.pop(0)
        self._entries.append((key, value))
