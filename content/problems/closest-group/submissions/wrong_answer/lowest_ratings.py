# Wrong: always chooses the `k` lowest ratings.
class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        ratings.sort()
        return ratings[k - 1] - ratings[0]
