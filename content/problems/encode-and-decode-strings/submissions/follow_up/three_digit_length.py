# Follow-up: writes each length with exactly three digits.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(each):03}{each}" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs, at = [], 0
        while at < len(s):
            end = at + 3 + int(s[at : at + 3])
            strs.append(s[at + 3 : end])
            at = end
        return strs
