# Wrong: drops all earlier nights when a stay goes over budget, though some of them could be kept.
class Solution:
    def longest_stay(self, prices: list[int], budget: int) -> int:
        nights = total = best = 0
        for price in prices:
            if total + price > budget:
                nights = total = 0
            if price <= budget:
                nights += 1
                total += price
            best = max(best, nights)
        return best
