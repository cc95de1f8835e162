# Wrong: never finds a match, even when `s1` and `s2` are equal.
class Solution:
    def check_inclusion(self, s1: str, s2: str) -> bool:
        return any(sorted(s2[i : i + len(s1) - 1]) == sorted(s1) for i in range(len(s2)))
