class Solution:
    def check_inclusion(self, s1: str, s2: str) -> bool:
        letters = sorted(s1)
        starts = range(len(s2) - len(s1) + 1)
        return any(sorted(s2[start : start + len(s1)]) == letters for start in starts)
