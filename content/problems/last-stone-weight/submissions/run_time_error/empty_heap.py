import heapq


# Wrong: doesn't handle the case where no stone is left.
class Solution:
    def last_stone_weight(self, stones: list[int]) -> int:
        heap = [-stone for stone in stones]
        heapq.heapify(heap)
        while len(heap) > 1:
            heaviest = heapq.heappop(heap)
            second = heapq.heappop(heap)
            if heaviest != second:
                heapq.heappush(heap, heaviest - second)
        return -heap[0]
