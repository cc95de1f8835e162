# Follow-up: searches from the start again after each backspace.
class Solution:
    def backspace_compare(self, s: str, t: str) -> bool:
        return self.typed(list(s)) == self.typed(list(t))

    def typed(self, keys: list[str]) -> list[str]:
        i = 0
        while i < len(keys):
            if keys[i] == "#":
                del keys[max(0, i - 1) : i + 1]
                i = 0
            else:
                i += 1
        return keys
