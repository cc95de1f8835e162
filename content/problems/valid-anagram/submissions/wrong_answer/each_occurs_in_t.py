# Wrong: checks that each character of `s` appears in `t`, but not how often.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return len(s) == len(t) and all(char in t for char in s)
