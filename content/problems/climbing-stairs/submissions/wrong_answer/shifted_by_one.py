# Wrong: returns the count for `n - 1` steps.
class Solution:
    def climb_stairs(self, n: int) -> int:
        before, ways = 1, 0
        for _ in range(n):
            before, ways = ways, before + ways
        return ways
