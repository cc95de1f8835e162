# Wrong: cuts off the last character of each string.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(each)}#{each}" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        at = 0
        while at < len(s):
            begin = s.index("#", at) + 1
            end = begin + int(s[at : begin - 1])
            strs.append(s[begin : end - 1])
            at = end
        return strs
