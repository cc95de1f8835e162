# Wrong: takes the first `k` entries of a heap, which aren't in sorted order.
import heapq


class Solution:
    def k_closest(self, points: list[list[int]], k: int) -> list[list[int]]:
        ranked = [(x * x + y * y, x, y) for x, y in points]
        heapq.heapify(ranked)
        return [[x, y] for _, x, y in ranked[:k]]
