# Wrong: counts players with the same rating only once.
class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        ratings = sorted(set(ratings))
        best = ratings[-1] - ratings[0]
        for i in range(len(ratings) - k + 1):
            best = min(best, ratings[i + k - 1] - ratings[i])
        return best
