# Wrong: returns 1 when every night is over budget.
class Solution:
    def longest_stay(self, prices: list[int], budget: int) -> int:
        left = total = best = 0
        for right, price in enumerate(prices):
            total += price
            while total > budget:
                total -= prices[left]
                left += 1
            best = max(best, right - left + 1)
        return max(best, 1)
