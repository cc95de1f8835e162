# Wrong: returns `false` when both strings are empty.
class Solution:
    def is_subsequence(self, s: str, t: str) -> bool:
        matched = 0
        for letter in t:
            if s.startswith(letter, matched):
                matched += 1
            if matched == len(s):
                return True
        return False
