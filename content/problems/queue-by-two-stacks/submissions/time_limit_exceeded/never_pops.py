# Too slow: never ends, because it puts each value back on the stack that it's trying to empty.
class StackQueue:
    def __init__(self):
        self.arrived, self.leaving = [], []

    def enqueue(self, value: int) -> None:
        self.arrived.append(value)

    def dequeue(self) -> int:
        return -1 if self.peek() == -1 else self.leaving.pop()

    def peek(self) -> int:
        if not self.leaving:
            while self.arrived:
                self.arrived.append(self.arrived.pop())
        return self.leaving[-1] if self.leaving else -1

    def size(self) -> int:
        return len(self.arrived) + len(self.leaving)
