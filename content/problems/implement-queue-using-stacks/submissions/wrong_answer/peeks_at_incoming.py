# Wrong: peeks at the input stack even when the output stack has older values.
class MyQueue:
    def __init__(self) -> None:
        self._incoming: list[int] = []
        self._outgoing: list[int] = []

    def push(self, x: int) -> None:
        self._incoming.append(x)

    def pop(self) -> int:
        self._refill()
        return self._outgoing.pop()

    def peek(self) -> int:
        return self._incoming[0] if self._incoming else self._outgoing[-1]

    def empty(self) -> bool:
        return not self._incoming and not self._outgoing

    def _refill(self) -> None:
        if not self._outgoing:
            while self._incoming:
                self._outgoing.append(self._incoming.pop())
