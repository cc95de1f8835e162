class Solution:
    """Writes each character as a number, and a semicolon after each string."""

    def encode(self, strs: list[str]) -> str:
        parts = []
        for each in strs:
            parts.extend(f"{ord(character)} " for character in each)
            parts.append(";")
        return "".join(parts)

    def decode(self, s: str) -> list[str]:
        strs = []
        for codes in s.split(";")[:-1]:
            strs.append("".join(chr(int(code)) for code in codes.split()))
        return strs
