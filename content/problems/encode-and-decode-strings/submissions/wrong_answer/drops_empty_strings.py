# Wrong: loses empty strings.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return chr(31).join(strs)

    def decode(self, s: str) -> list[str]:
        return [each for each in s.split(chr(31)) if each]
