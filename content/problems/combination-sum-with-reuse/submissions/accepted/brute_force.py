class Solution:
    def combination_sum(self, candidates: list[int], target: int) -> list[list[int]]:
        """Stores the combinations for each sum, one candidate after the other."""
        by_sum: list[list[list[int]]] = [[] for _ in range(target + 1)]
        by_sum[0].append([])
        for candidate in candidates:
            for total in range(candidate, target + 1):
                for smaller in by_sum[total - candidate]:
                    by_sum[total].append(smaller + [candidate])
        return by_sum[target]
