# Wrong: always buys on the first day, even if a lower price follows.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        lowest = prices[0]
        best = 0
        for price in prices:
            best = max(best, price - lowest)
        return best
