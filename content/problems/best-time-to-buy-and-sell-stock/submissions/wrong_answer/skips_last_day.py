# Wrong: never sells on the last day.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        lowest = prices[0]
        best = 0
        for price in prices[:-1]:
            lowest = min(lowest, price)
            best = max(best, price - lowest)
        return best
