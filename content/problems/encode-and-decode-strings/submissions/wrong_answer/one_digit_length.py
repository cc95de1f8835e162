# Wrong: reads only one digit of each length, which fails for strings of ten or more characters.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(each)}{each}" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        at = 0
        while at < len(s):
            length = int(s[at]) if s[at].isdigit() else 0
            strs.append(s[at + 1 : at + 1 + length])
            at += 1 + length
        return strs
