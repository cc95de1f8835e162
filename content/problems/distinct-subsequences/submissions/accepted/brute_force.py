class Solution:
    def num_distinct(self, s: str, t: str) -> int:
        if not t:
            return 1
        if not s:
            return 0
        ways = self.num_distinct(s[1:], t)
        if s[0] == t[0]:
            ways += self.num_distinct(s[1:], t[1:])
        return ways
