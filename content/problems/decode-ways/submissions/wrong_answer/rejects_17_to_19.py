# Wrong: requires a pair's second digit to be at most 6, which rejects 17, 18, and 19.
class Solution:
    def num_decodings(self, s: str) -> int:
        ways = [0] * len(s) + [1]
        for i in reversed(range(len(s))):
            if s[i] == "0":
                continue
            ways[i] = ways[i + 1]
            if i + 1 < len(s) and s[i] in "12" and s[i + 1] <= "6":
                ways[i] += ways[i + 2]
        return ways[0]
