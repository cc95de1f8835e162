class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        """Tries every lowest and highest rating, and counts the players between them."""
        return min(
            high - low
            for low in ratings
            for high in ratings
            if sum(low <= rating <= high for rating in ratings) >= k
        )
