from itertools import combinations


class Solution:
    def count_inversions(self, times: list[int]) -> int:
        return sum(earlier > later for earlier, later in combinations(times, 2))
