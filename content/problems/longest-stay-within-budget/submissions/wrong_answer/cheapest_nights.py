# Wrong: picks the cheapest nights even if they aren't consecutive.
class Solution:
    def longest_stay(self, prices: list[int], budget: int) -> int:
        prices.sort()
        left = total = best = 0
        for right, price in enumerate(prices):
            total += price
            while total > budget:
                total -= prices[left]
                left += 1
            best = max(best, right - left + 1)
        return best
