class Solution:
    def merge_stones(self, stones: list[int], k: int) -> int:
        if len(stones) == 1:
            return 0
        costs = []
        for start in range(len(stones) - k + 1):
            pile = sum(stones[start : start + k])
            rest = self.merge_stones(stones[:start] + [pile] + stones[start + k :], k)
            if rest >= 0:
                costs.append(pile + rest)
        return min(costs, default=-1)
