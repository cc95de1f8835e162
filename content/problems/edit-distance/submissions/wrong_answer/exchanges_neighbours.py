# Wrong: counts swapping two adjacent characters as one edit.
class Solution:
    def min_distance(self, word1: str, word2: str) -> int:
        n, m = len(word1), len(word2)
        d = [[i + j for j in range(m + 1)] for i in range(n + 1)]
        for i in range(1, n + 1):
            for j in range(1, m + 1):
                if word1[i - 1] == word2[j - 1]:
                    d[i][j] = d[i - 1][j - 1]
                    continue
                d[i][j] = 1 + min(d[i - 1][j - 1], d[i - 1][j], d[i][j - 1])
                if i > 1 and j > 1 and word1[i - 2 : i] == word2[j - 1] + word2[j - 2]:
                    d[i][j] = min(d[i][j], 1 + d[i - 2][j - 2])
        return d[n][m]
