# Wrong: mistakes a stored 0 for an empty slot.
class MyCircularQueue:
    def __init__(self, k: int) -> None:
        self._slots = [0] * k
        self._head = 0
        self._size = 0

    def en_queue(self, value: int) -> bool:
        if self.is_full():
            return False
        self._slots[(self._head + self._size) % len(self._slots)] = value
        self._size += 1
        return True

    def de_queue(self) -> bool:
        if self.is_empty():
            return False
        self._slots[self._head] = 0
        self._head = (self._head + 1) % len(self._slots)
        self._size -= 1
        return True

    def front(self) -> int:
        return -1 if self.is_empty() else self._slots[self._head]

    def rear(self) -> int:
        last = (self._head + self._size - 1) % len(self._slots)
        return -1 if self.is_empty() else self._slots[last]

    def is_empty(self) -> bool:
        return self._slots[self._head] == 0

    def is_full(self) -> bool:
        return self._size == len(self._slots)
