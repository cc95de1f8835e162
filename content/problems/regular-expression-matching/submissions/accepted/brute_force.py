class Solution:
    def is_match(self, s: str, p: str) -> bool:
        if not p:
            return not s
        first = bool(s) and p[0] in (".", s[0])
        if p[1:2] == "*":
            return self.is_match(s, p[2:]) or (first and self.is_match(s[1:], p))
        return first and self.is_match(s[1:], p[1:])
