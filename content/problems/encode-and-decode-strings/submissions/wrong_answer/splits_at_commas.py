# Wrong: splits at every comma, even one inside a string.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return ",".join(strs)

    def decode(self, s: str) -> list[str]:
        return s.split(",")
