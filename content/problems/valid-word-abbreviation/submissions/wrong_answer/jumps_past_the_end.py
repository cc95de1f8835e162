# Wrong: accepts a final number that runs past the end of `word`.
import re


class Solution:
    def valid_word_abbreviation(self, word: str, abbr: str) -> bool:
        position = 0
        for token in re.findall(r"\d+|[a-z]", abbr):
            if token[0] in "123456789":
                position += int(token)
            elif word.startswith(token, position):
                position += 1
            else:
                return False
        return position >= len(word)
