# Wrong: puts the remaining weight back without restoring the heap order.
import heapq


class Solution:
    def last_stone_weight(self, stones: list[int]) -> int:
        heap = [-stone for stone in stones]
        heapq.heapify(heap)
        while len(heap) > 1:
            heaviest, second = -heapq.heappop(heap), -heapq.heappop(heap)
            if heaviest > second:
                heap.append(second - heaviest)
        return -heap[0] if heap else 0
