# Wrong: uses a space as the separator, although the strings can contain spaces.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return " ".join(strs)

    def decode(self, s: str) -> list[str]:
        return s.split(" ")
