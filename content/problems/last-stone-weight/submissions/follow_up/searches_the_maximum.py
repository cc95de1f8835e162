# Follow-up: goes through all stones twice to find and remove the heaviest one.
class Solution:
    def last_stone_weight(self, stones: list[int]) -> int:
        while len(stones) > 1:
            heaviest = max(stones)
            stones.remove(heaviest)
            second = max(stones)
            stones.remove(second)
            stones.append(heaviest - second)
        return stones[0]
