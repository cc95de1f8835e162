# Wrong: compares counts only for the characters of `s`, so it misses other characters in `t`.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return all(s.count(char) == t.count(char) for char in set(s))
