# Wrong: drops the leading zeros of a message.
class Solution:
    def fill_bits(self, pattern: str) -> list[str]:
        found, path = [], []

        def explore(i: int) -> None:
            if i == len(pattern):
                found.append(str(int("".join(path))))
                return
            options = "01" if pattern[i] == "?" else pattern[i]
            for bit in options:
                path.append(bit)
                explore(i + 1)
                path.pop()

        explore(0)
        return found
