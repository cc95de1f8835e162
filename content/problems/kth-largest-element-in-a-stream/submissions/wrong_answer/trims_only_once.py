# Wrong: drops only one of the initial values instead of keeping just the `k` largest.
import heapq


class KthLargest:
    def __init__(self, k: int, nums: list[int]) -> None:
        self._k = k
        self._heap = nums
        heapq.heapify(self._heap)
        if len(self._heap) > k:
            heapq.heappop(self._heap)

    def add(self, val: int) -> int:
        heapq.heappush(self._heap, val)
        if len(self._heap) > self._k:
            heapq.heappop(self._heap)
        return self._heap[0]
