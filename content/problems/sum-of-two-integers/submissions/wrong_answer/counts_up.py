# Wrong: uses built-in addition, which the problem rules out.
class Solution:
    def get_sum(self, a: int, b: int) -> int:
        step = 1 if b > 0 else -1
        for _ in range(abs(b)):
            a = a.__add__(step)
        return a
