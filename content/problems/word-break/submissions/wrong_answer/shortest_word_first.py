# Wrong: always takes the shortest word that fits, and never tries a longer one.
class Solution:
    def word_break(self, s: str, word_dict: list[str]) -> bool:
        start = 0
        for end in range(1, len(s) + 1):
            if s[start:end] in word_dict:
                start = end
        return start == len(s)
