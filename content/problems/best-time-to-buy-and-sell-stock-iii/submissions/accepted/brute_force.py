from math import inf


def best_trade(prices: list[int]) -> int:
    best, lowest = 0, inf
    for price in prices:
        lowest = min(lowest, price)
        best = max(best, price - lowest)
    return best


class Solution:
    def max_profit(self, prices: list[int]) -> int:
        """Splits the days in every way, and makes the best trade in each part."""
        best = 0
        for split in range(len(prices)):
            best = max(best, best_trade(prices[:split]) + best_trade(prices[split:]))
        return best
