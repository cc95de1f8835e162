# Wrong: assumes each length has one digit, which fails for strings of ten or more characters.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(each)}#{each}" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        at = 0
        while at < len(s):
            begin = at + 2
            end = begin + int(s[at : begin - 1])
            strs.append(s[begin:end])
            at = end
        return strs
