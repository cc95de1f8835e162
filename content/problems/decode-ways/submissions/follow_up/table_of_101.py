# Keeps the counts in a table for at most 100 digits.
class Solution:
    def num_decodings(self, s: str) -> int:
        ways = [1] + [0] * 100
        for end in range(1, len(s) + 1):
            if s[end - 1] != "0":
                ways[end] += ways[end - 1]
            if end > 1 and "10" <= s[end - 2 : end] <= "26":
                ways[end] += ways[end - 2]
        return ways[len(s)]
