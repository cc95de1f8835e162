# Wrong: keeps the last split it finds for each prefix instead of the best one.
class Solution:
    def min_cut(self, s: str) -> int:
        n = len(s)
        fewest = list(range(n + 1))
        for middle in range(n):
            for left, right in ((middle, middle), (middle - 1, middle)):
                while left >= 0 and right < n and s[left] == s[right]:
                    fewest[right + 1] = fewest[left] + 1
                    left -= 1
                    right += 1
        return fewest[n] - 1
