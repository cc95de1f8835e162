# Wrong: chooses `k + 1` players instead of `k`.
class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        ratings.sort()
        best = ratings[-1] - ratings[0]
        for i in range(len(ratings) - k):
            best = min(best, ratings[i + k] - ratings[i])
        return best
