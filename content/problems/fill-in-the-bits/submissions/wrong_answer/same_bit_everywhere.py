# Wrong: replaces every `?` with the same bit.
class Solution:
    def fill_bits(self, pattern: str) -> list[str]:
        return list({pattern.replace("?", "0"), pattern.replace("?", "1")})
