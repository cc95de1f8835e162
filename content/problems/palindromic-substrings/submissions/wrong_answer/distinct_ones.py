# Wrong: counts equal palindromes at different positions only once.
class Solution:
    def count_substrings(self, s: str) -> int:
        found = set()
        for start in range(len(s)):
            for end in range(start + 1, len(s) + 1):
                part = s[start:end]
                if part == part[::-1]:
                    found.add(part)
        return len(found)
