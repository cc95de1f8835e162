# Wrong: returns the profit for selling on the last day instead of the best day.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        lowest = prices[0]
        best = 0
        for price in prices:
            lowest = min(lowest, price)
            best = price - lowest
        return best
