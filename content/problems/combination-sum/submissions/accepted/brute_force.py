from itertools import combinations


class Solution:
    def combination_sum2(self, candidates: list[int], target: int) -> list[list[int]]:
        """Tries every subset of the candidates."""
        found = set()
        for size in range(len(candidates) + 1):
            for chosen in combinations(candidates, size):
                if sum(chosen) == target:
                    found.add(tuple(sorted(chosen)))
        return [list(chosen) for chosen in found]
