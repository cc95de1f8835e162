# Too slow: searches each group for its highest and lowest rating.
class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        ratings.sort()
        groups = (ratings[i : i + k] for i in range(len(ratings) - k + 1))
        return min(max(group) - min(group) for group in groups)
