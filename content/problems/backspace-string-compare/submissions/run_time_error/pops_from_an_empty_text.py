# Wrong: crashes on a backspace when the text is empty.
class Solution:
    def backspace_compare(self, s: str, t: str) -> bool:
        return self.typed(s) == self.typed(t)

    def typed(self, keys: str) -> list[str]:
        text: list[str] = []
        for key in keys:
            if key == "#":
                text.pop()
            else:
                text.append(key)
        return text
