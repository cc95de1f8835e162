class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        ratings.sort()
        best = ratings[-1] - ratings[0]
        for i in range(len(ratings) - k + 1):
            best = min(best, ratings[i + k - 1] - ratings[i])
        return best
