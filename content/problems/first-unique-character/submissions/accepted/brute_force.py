class Solution:
    def first_uniq_char(self, s: str) -> int:
        for i, character in enumerate(s):
            if s.index(character) == s.rindex(character):
                return i
        return -1
