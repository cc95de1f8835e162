import re

INNERMOST = re.compile(r"(\d+)\[([a-z]+)]")


class Solution:
    def decode_string(self, s: str) -> str:
        while "[" in s:
            s = INNERMOST.sub(lambda part: part[2] * int(part[1]), s)
        return s
