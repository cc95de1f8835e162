# Wrong: accepts any two strings of the same length.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return len(s) == len(t)
