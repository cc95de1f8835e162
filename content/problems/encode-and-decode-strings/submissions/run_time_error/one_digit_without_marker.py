# Wrong: reads only the first digit of each length, so it loses its place after a string of ten or
# more characters.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(each)}{each}" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        at = 0
        while at < len(s):
            begin = at + 1
            end = begin + int(s[at])
            strs.append(s[begin:end])
            at = end
        return strs
