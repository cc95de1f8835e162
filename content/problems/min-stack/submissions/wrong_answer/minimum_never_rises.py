# Wrong: doesn't restore the previous minimum when the current one is popped.
class MinStack:
    def __init__(self) -> None:
        self.values: list[int] = []
        self.smallest: int | None = None

    def push(self, val: int) -> None:
        self.values.append(val)
        if self.smallest is None or val < self.smallest:
            self.smallest = val

    def pop(self) -> None:
        self.values.pop()
        if not self.values:
            self.smallest = None

    def top(self) -> int:
        return self.values[-1]

    def get_min(self) -> int:
        return self.smallest
