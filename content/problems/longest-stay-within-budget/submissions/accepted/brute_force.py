class Solution:
    def longest_stay(self, prices: list[int], budget: int) -> int:
        """Tries every first night, and stays until the money runs out."""
        best = 0
        for first in range(len(prices)):
            total = 0
            for last in range(first, len(prices)):
                total += prices[last]
                if total > budget:
                    break
                best = max(best, last - first + 1)
        return best
