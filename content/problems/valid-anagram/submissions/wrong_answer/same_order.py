# Wrong: accepts the strings only if their characters are in the same order.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return list(s) == list(t)
