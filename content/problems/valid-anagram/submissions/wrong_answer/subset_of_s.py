# Wrong: only checks that each character of `t` appears somewhere in `s`.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return all(char in s for char in t)
