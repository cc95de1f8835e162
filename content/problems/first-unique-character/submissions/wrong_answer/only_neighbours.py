# Wrong: compares each character only with its neighbors.
class Solution:
    def first_uniq_char(self, s: str) -> int:
        for i, character in enumerate(s):
            if s[max(0, i - 1) : i + 2].count(character) == 1:
                return i
        return -1
