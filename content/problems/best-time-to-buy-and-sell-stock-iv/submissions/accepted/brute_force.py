class Solution:
    def max_profit(self, k: int, prices: list[int]) -> int:
        def best_from(day: int, trades: int) -> int:
            if trades == 0:
                return 0
            best = 0
            for buy in range(day, len(prices)):
                for sell in range(buy + 1, len(prices)):
                    best = max(best, prices[sell] - prices[buy] + best_from(sell + 1, trades - 1))
            return best

        return best_from(0, k)
