# Wrong: applies the cooldown after buying as well as after selling.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        best = [0] * (len(prices) + 2)
        for day in range(len(prices) - 1, -1, -1):
            best[day] = best[day + 1]
            for sold in range(day + 2, len(prices)):
                best[day] = max(best[day], prices[sold] - prices[day] + best[min(sold + 2, len(prices))])
        return best[0]
