import heapq


# Wrong: smashes the two lightest stones instead of the two heaviest.
class Solution:
    def last_stone_weight(self, stones: list[int]) -> int:
        heapq.heapify(stones)
        while len(stones) > 1:
            lighter = heapq.heappop(stones)
            heavier = heapq.heappop(stones)
            heapq.heappush(stones, heavier - lighter)
        return stones[0]
