# Wrong: lets `a*` match any letters, not just copies of `a`.
class Solution:
    def is_match(self, s: str, p: str) -> bool:
        n, m = len(s), len(p)
        matches = [[False] * (m + 1) for _ in range(n + 1)]
        matches[n][m] = True
        for i in reversed(range(n + 1)):
            for j in reversed(range(m)):
                first = i < n and p[j] in (".", s[i])
                if p.startswith("*", j + 1):
                    matches[i][j] = matches[i][j + 2] or (i < n and matches[i + 1][j])
                else:
                    matches[i][j] = first and matches[i + 1][j + 1]
        return matches[0][0]
