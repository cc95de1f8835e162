# Collects the combinations of each sum in a table that ends at 40.
class Solution:
    def combination_sum(self, candidates: list[int], target: int) -> list[list[int]]:
        combinations = [[] for _ in range(41)]
        combinations[0].append([])
        for candidate in candidates:
            for total in range(candidate, target + 1):
                combinations[total] += [rest + [candidate] for rest in combinations[total - candidate]]
        return combinations[target]
