# Wrong: can't skip a character between two matches if it also appears in `s`.
class Solution:
    def is_subsequence(self, s: str, t: str) -> bool:
        return s in "".join(letter for letter in t if letter in s)
