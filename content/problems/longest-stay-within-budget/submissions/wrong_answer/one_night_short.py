# Wrong: returns one night too few.
class Solution:
    def longest_stay(self, prices: list[int], budget: int) -> int:
        left = total = best = 0
        for right, price in enumerate(prices):
            total += price
            while total > budget:
                total -= prices[left]
                left += 1
            best = max(best, right - left)
        return best
