# Wrong: wraps around and counts a rise from the last day to the first as profit.
class Solution:
    def max_profit(self, prices: list[int]) -> int:
        profit = 0
        for day in range(len(prices)):
            profit += max(0, prices[day] - prices[day - 1])
        return profit
