# Wrong: decodes `[]` as `[""]`.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return chr(31).join(strs)

    def decode(self, s: str) -> list[str]:
        return s.split(chr(31))
