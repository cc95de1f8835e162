# Wrong: moves the buying day when the price rises instead of when it falls.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        best = buy = 0
        for sell in range(1, len(prices)):
            if prices[buy] < prices[sell]:
                best = max(best, prices[sell] - prices[buy])
                buy = sell
        return best
