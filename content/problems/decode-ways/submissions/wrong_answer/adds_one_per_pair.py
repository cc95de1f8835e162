# Wrong: adds 1 for a valid pair instead of the number of ways to decode the rest.
class Solution:
    def num_decodings(self, s: str) -> int:
        ways = [0] * len(s) + [1]
        for i in reversed(range(len(s))):
            if s[i] == "0":
                continue
            ways[i] = ways[i + 1]
            if i + 1 < len(s) and int(s[i : i + 2]) <= 26:
                ways[i] += 1
        return ways[0]
