class MinStack:
    def __init__(self):
        self._values: list[int] = []

    def push(self, val: int) -> None:
        self._values.append(val)

    def pop(self) -> None:
        self._values.pop()

    def top(self) -> int:
        return self._values[-1]

    def get_min(self) -> int:
        return min(self._values)
