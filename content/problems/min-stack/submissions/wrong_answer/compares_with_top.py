# Wrong: takes the minimum of only the top two values.
class MinStack:
    def __init__(self) -> None:
        self._values: list[int] = []
        self._minimums: list[int] = []

    def push(self, val: int) -> None:
        self._minimums.append(min(val, self._values[-1]) if self._minimums else val)
        self._values.append(val)

    def pop(self) -> None:
        self._values.pop()
        self._minimums.pop()

    def top(self) -> int:
        return self._values[-1]

    def get_min(self) -> int:
        return self._minimums[-1]
