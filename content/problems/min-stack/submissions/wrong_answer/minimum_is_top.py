# Wrong: returns the top value as the minimum.
class MinStack:
    def __init__(self) -> None:
        self._values: list[int] = []
        self._minimums: list[int] = []

    def push(self, val: int) -> None:
        self._minimums.append(val)
        self._values.append(val)

    def pop(self) -> None:
        self._values.pop()
        self._minimums.pop()

    def top(self) -> int:
        return self._values[-1]

    def get_min(self) -> int:
        return self._minimums[-1]
