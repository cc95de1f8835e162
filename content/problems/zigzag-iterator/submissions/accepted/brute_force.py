from itertools import zip_longest


class ZigzagIterator:
    def __init__(self, v1: list[int], v2: list[int]):
        pairs = zip_longest(v1, v2)
        self._merged = [value for pair in pairs for value in pair if value is not None]
        self._position = 0

    def next(self) -> int:
        value = self._merged[self._position]
        self._position += 1
        return value

    def has_next(self) -> bool:
        return self._position < len(self._merged)
