class Solution:
    def min_add_to_make_valid(self, s: str) -> int:
        while "()" in s:
            s = s.replace("()", "")
        return len(s)
