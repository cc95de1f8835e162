# Wrong: returns the last profit it finds instead of the largest.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        best = buy = 0
        for sell in range(1, len(prices)):
            if prices[buy] < prices[sell]:
                best = prices[sell] - prices[buy]
            else:
                buy = sell
        return best
