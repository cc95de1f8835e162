# Wrong: lets a backspace in an empty editor delete the next letter typed.
class Solution:
    def backspace_compare(self, s: str, t: str) -> bool:
        return self.typed(s) == self.typed(t)

    def typed(self, keys: str) -> str:
        text = [""] * len(keys)
        length = 0
        for key in keys:
            if key == "#":
                length -= 1
            else:
                if length >= 0:
                    text[length] = key
                length += 1
        return "".join(text[: max(0, length)])
