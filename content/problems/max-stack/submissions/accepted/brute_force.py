class MaxStack:
    def __init__(self):
        self._values: list[int] = []

    def push(self, x: int) -> None:
        self._values.append(x)

    def pop(self) -> int:
        return self._values.pop()

    def top(self) -> int:
        return self._values[-1]

    def peek_max(self) -> int:
        return max(self._values)

    def pop_max(self) -> int:
        depth = self._values[::-1].index(self.peek_max())  # of the copy closest to the top
        return self._values.pop(-1 - depth)
