# Wrong: ignores the last character of each string.
class Solution:
    def longest_common_subsequence(self, text1: str, text2: str) -> int:
        n, m = len(text1), len(text2)
        common = [[0] * (m + 1) for _ in range(n + 1)]
        for i in range(1, n):
            for j in range(1, m):
                if text1[i - 1] == text2[j - 1]:
                    common[i][j] = common[i - 1][j - 1] + 1
                else:
                    common[i][j] = max(common[i - 1][j], common[i][j - 1])
        return common[n - 1][m - 1] if n and m else 0
