class Solution:
    def length_of_last_word(self, s: str) -> int:
        return len(s.split()[-1])
