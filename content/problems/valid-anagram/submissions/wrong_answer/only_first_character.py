# Wrong: returns after comparing the counts of the first character.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return len(s) == len(t) and s.count(s[:1]) == t.count(s[:1])
