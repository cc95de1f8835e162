# Wrong: returns the highest price, as if buying cost nothing.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        lowest = 0
        best = 0
        for price in prices:
            lowest = min(lowest, price)
            best = max(best, price - lowest)
        return best
