# Follow-up: Python's regular expressions backtrack, which takes exponential time here.
import re


class Solution:
    def is_match(self, s: str, p: str) -> bool:
        return re.fullmatch(p, s) is not None
