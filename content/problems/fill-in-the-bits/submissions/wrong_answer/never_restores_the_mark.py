# Wrong: doesn't turn a bit back into `?` after trying both values, so it misses messages.
class Solution:
    def fill_bits(self, pattern: str) -> list[str]:
        found, bits = [], list(pattern)

        def explore(i):
            if i == len(bits):
                found.append("".join(bits))
            elif bits[i] == "?":
                for bit in "01":
                    bits[i] = bit
                    explore(i + 1)
            else:
                explore(i + 1)

        explore(0)
        return found
