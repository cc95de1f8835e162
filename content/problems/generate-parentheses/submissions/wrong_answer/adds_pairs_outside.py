# Wrong: only adds a pair around or next to a shorter string, so it misses `(())(())`.
class Solution:
    def generate_parenthesis(self, n: int) -> list[str]:
        level = {""}
        for _ in range(n):
            level = {longer for s in level for longer in ("(" + s + ")", "()" + s, s + "()")}
        return list(level)
