from itertools import combinations


class Solution:
    def four_sum(self, nums: list[int], target: int) -> list[list[int]]:
        """Tries every choice of four positions."""
        found = {four for four in combinations(sorted(nums), 4) if sum(four) == target}
        return [list(four) for four in found]
