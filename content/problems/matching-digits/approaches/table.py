class Solution:
    def max_matching_sum(self, first: str, second: str) -> int:
        m, n = len(first), len(second)
        best = [[0] * (n + 1) for _ in range(m + 1)]
        for i in range(1, m + 1):
            for j in range(1, n + 1):
                if first[i - 1] == second[j - 1]:  # keep both
                    best[i][j] = best[i - 1][j - 1] + int(first[i - 1])
                else:  # delete one
                    best[i][j] = max(best[i - 1][j], best[i][j - 1])
        return best[m][n]
