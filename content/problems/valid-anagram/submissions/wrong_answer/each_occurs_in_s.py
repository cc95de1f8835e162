# Wrong: checks that each character of `t` appears in `s`, but not how often.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return len(s) == len(t) and all(char in s for char in t)
