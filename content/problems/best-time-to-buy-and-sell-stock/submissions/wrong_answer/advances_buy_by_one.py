# Wrong: moves the buying day forward by one instead of jumping to the new lowest price.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        best = buy = 0
        for sell in range(1, len(prices)):
            if prices[buy] < prices[sell]:
                best = max(best, prices[sell] - prices[buy])
            else:
                buy += 1
        return best
