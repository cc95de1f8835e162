import re


class Solution:
    def my_atoi(self, s: str) -> int:
        number = re.match(r" *([+-]?[0-9]+)", s)
        if not number:
            return 0
        return max(-(2**31), min(int(number[1]), 2**31 - 1))
