# Wrong: returns the smallest value ever pushed, even after it's popped.
class MinStack:
    def __init__(self) -> None:
        self._values: list[int] = []
        self._minimums: list[int] = []

    def push(self, val: int) -> None:
        self._minimums.append(min(val, self._minimums[-1]) if self._minimums else val)
        self._values.append(val)

    def pop(self) -> None:
        self._values.pop()

    def top(self) -> int:
        return self._values[-1]

    def get_min(self) -> int:
        return self._minimums[-1]
