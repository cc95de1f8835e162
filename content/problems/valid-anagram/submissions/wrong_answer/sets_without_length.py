# Wrong: compares only the distinct characters, ignoring their counts and the lengths of the
# strings.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return set(s) == set(t)
