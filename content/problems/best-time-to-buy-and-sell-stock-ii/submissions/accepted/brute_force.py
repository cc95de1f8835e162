class Solution:
    def max_profit(self, prices: list[int]) -> int:
        """Tries every pair of days for the next trade."""
        best_from = [0] * (len(prices) + 1)
        for buy in reversed(range(len(prices))):
            best_from[buy] = best_from[buy + 1]
            for sell in range(buy + 1, len(prices)):
                profit = prices[sell] - prices[buy] + best_from[sell]
                best_from[buy] = max(best_from[buy], profit)
        return best_from[0]
