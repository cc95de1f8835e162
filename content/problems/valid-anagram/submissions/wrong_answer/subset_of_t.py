# Wrong: only checks that each character of `s` appears somewhere in `t`.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return all(char in t for char in s)
