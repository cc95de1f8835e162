import heapq


# Wrong: replaces the `k`-th largest value with the new one, even if the new one is smaller.
class KthLargest:
    def __init__(self, k: int, nums: list[int]) -> None:
        self.k = k
        self.heap = heapq.nlargest(k, nums)
        heapq.heapify(self.heap)

    def add(self, val: int) -> int:
        if len(self.heap) < self.k:
            heapq.heappush(self.heap, val)
        else:
            heapq.heapreplace(self.heap, val)
        return self.heap[0]
