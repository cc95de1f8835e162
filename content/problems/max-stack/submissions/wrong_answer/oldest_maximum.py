# Wrong: removes the copy of the maximum closest to the bottom instead of the top.
import heapq


class MaxStack:
    def __init__(self) -> None:
        self._stack: list[tuple[int, int]] = []  # (value, ID)
        self._heap: list[tuple[int, int]] = []  # negated, because heapq is a min-heap
        self._removed: set[int] = set()
        self._next_id = 0

    def push(self, x: int) -> None:
        self._stack.append((x, self._next_id))
        heapq.heappush(self._heap, (-x, self._next_id))
        self._next_id += 1

    def pop(self) -> int:
        value, entry_id = self._stack[-1]
        self._remove(entry_id)
        return value

    def top(self) -> int:
        return self._stack[-1][0]

    def peek_max(self) -> int:
        return -self._heap[0][0]

    def pop_max(self) -> int:
        value = self.peek_max()
        self._remove(self._heap[0][1])
        return value

    def _remove(self, entry_id: int) -> None:
        self._removed.add(entry_id)
        while self._stack and self._stack[-1][1] in self._removed:
            self._stack.pop()
        while self._heap and self._heap[0][1] in self._removed:
            heapq.heappop(self._heap)
