class Solution:
    def is_subsequence(self, s: str, t: str) -> bool:
        """Tracks every prefix of s that the letters so far can spell."""
        possible = [True] + [False] * len(s)
        for letter in t:
            for length in range(len(s), 0, -1):
                if possible[length - 1] and s[length - 1] == letter:
                    possible[length] = True
        return possible[-1]
