# Wrong: sorts all of `s2`, which changes which letters are next to each other.
class Solution:
    def check_inclusion(self, s1: str, s2: str) -> bool:
        return "".join(sorted(s1)) in "".join(sorted(s2))
