# Wrong: compares new values with a minimum that may already have been popped.
from math import inf


class MinStack:
    def __init__(self) -> None:
        self._values: list[int] = []
        self._minimums: list[int] = []
        self._smallest = inf

    def push(self, val: int) -> None:
        self._smallest = min(self._smallest, val)
        self._minimums.append(self._smallest)
        self._values.append(val)

    def pop(self) -> None:
        self._values.pop()
        self._minimums.pop()

    def top(self) -> int:
        return self._values[-1]

    def get_min(self) -> int:
        return self._minimums[-1]
