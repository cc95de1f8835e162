# Wrong: uses the array as a heap without building the heap first.
import heapq


class Solution:
    def last_stone_weight(self, stones: list[int]) -> int:
        heap = [-stone for stone in stones]
        while len(heap) > 1:
            heaviest, second = -heapq.heappop(heap), -heapq.heappop(heap)
            if heaviest > second:
                heapq.heappush(heap, second - heaviest)
        return -heap[0] if heap else 0
