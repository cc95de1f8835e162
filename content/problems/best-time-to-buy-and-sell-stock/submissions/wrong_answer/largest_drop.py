# Wrong: finds the largest drop in price instead of the largest rise.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        highest = prices[0]
        best = 0
        for price in prices:
            highest = max(highest, price)
            best = max(best, highest - price)
        return best
