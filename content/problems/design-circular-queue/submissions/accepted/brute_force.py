class MyCircularQueue:
    def __init__(self, k: int):
        self._capacity = k
        self._values: list[int] = []  # oldest first

    def en_queue(self, value: int) -> bool:
        if self.is_full():
            return False
        self._values.append(value)
        return True

    def de_queue(self) -> bool:
        if self.is_empty():
            return False
        self._values.pop(0)  # shifts the rest
        return True

    def front(self) -> int:
        return self._values[0] if self._values else -1

    def rear(self) -> int:
        return self._values[-1] if self._values else -1

    def is_empty(self) -> bool:
        return not self._values

    def is_full(self) -> bool:
        return len(self._values) == self._capacity
