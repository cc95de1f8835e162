from itertools import product


# Too slow: tests every bit string of that length against the pattern.
class Solution:
    def fill_bits(self, pattern: str) -> list[str]:
        found = []
        for bits in product("01", repeat=len(pattern)):
            if all(given in ("?", bit) for given, bit in zip(pattern, bits)):
                found.append("".join(bits))
        return found
