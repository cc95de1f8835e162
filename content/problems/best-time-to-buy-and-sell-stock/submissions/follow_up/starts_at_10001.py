# Starts with 10,001 as the lowest price so far.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        lowest, best = 10_001, 0
        for price in prices:
            lowest = min(lowest, price)
            best = max(best, price - lowest)
        return best
