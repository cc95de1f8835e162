# Follow-up: ends each string with a character whose code is above 255.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(each + chr(257) for each in strs)

    def decode(self, s: str) -> list[str]:
        return s.split(chr(257))[:-1]
