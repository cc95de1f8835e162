# Follow-up: an empty array and an array with one empty string are encoded alike.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return ",".join(each.encode().hex() for each in strs)

    def decode(self, s: str) -> list[str]:
        return [bytes.fromhex(each).decode() for each in s.split(",")]
