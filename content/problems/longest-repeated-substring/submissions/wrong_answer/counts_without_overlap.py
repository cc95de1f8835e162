# Wrong: misses occurrences that overlap.
class Solution:
    def longest_dup_substring(self, s: str) -> str:
        for length in range(len(s) - 1, 0, -1):
            for start in range(len(s) - length + 1):
                if s.count(s[start : start + length]) > 1:
                    return s[start : start + length]
        return ""
