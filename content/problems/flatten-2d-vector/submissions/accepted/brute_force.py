from collections import deque


class Vector2D:
    def __init__(self, vec: list[list[int]]):
        self._values = deque(value for row in vec for value in row)

    def next(self) -> int:
        return self._values.popleft()

    def has_next(self) -> bool:
        return bool(self._values)
