# Wrong: matches brackets from both ends inward, so it rejects `()[]`.
class Solution:
    def is_valid(self, s: str) -> bool:
        pairs = "()", "[]", "{}"
        return all(s[i] + s[-1 - i] in pairs for i in range(len(s) // 2))
