# Wrong: rejects any number that contains a 0, such as 10.
import re


class Solution:
    def valid_word_abbreviation(self, word: str, abbr: str) -> bool:
        if "0" in abbr:
            return False
        pattern = re.sub(r"(\d+)", r".{\1}", abbr)
        return re.fullmatch(pattern, word) is not None
