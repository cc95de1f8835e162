# Wrong: returns no messages when the pattern has no `?`.
class Solution:
    def fill_bits(self, pattern: str) -> list[str]:
        found, path = [], []

        def explore(i: int) -> None:
            if i == len(pattern):
                found.append("".join(path))
                return
            options = "01" if pattern[i] == "?" else pattern[i]
            for bit in options:
                path.append(bit)
                explore(i + 1)
                path.pop()

        explore(0)
        return found if "?" in pattern else []
