# Wrong: misses palindromes of even length.
class Solution:
    def min_cut(self, s: str) -> int:
        n = len(s)
        fewest = list(range(n + 1))
        for middle in range(n):
            reach = 0
            while reach <= middle and middle + reach < n and s[middle - reach] == s[middle + reach]:
                end = middle + reach + 1
                fewest[end] = min(fewest[end], fewest[middle - reach] + 1)
                reach += 1
        return fewest[n] - 1
