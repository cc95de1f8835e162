# Wrong: doesn't handle an array with only one price.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        best, buy = max(0, prices[1] - prices[0]), 0
        for sell in range(1, len(prices)):
            if prices[buy] < prices[sell]:
                best = max(best, prices[sell] - prices[buy])
            else:
                buy = sell
        return best
