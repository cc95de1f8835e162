# Wrong: returns the count modulo 1,000,000,007 instead of the exact count.
class Solution:
    def num_distinct(self, s: str, t: str) -> int:
        ways = [1] + [0] * len(t)
        for letter in s:
            for j in reversed(range(len(t))):
                if t[j] == letter:
                    ways[j + 1] += ways[j]
        return ways[-1] % 1_000_000_007
