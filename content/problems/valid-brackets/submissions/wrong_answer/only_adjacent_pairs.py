# Wrong: expects every bracket to close right away, so it rejects nested ones like `([])`.
class Solution:
    def is_valid(self, s: str) -> bool:
        pairs = "()", "[]", "{}"
        return all(s[i : i + 2] in pairs for i in range(0, len(s), 2))
