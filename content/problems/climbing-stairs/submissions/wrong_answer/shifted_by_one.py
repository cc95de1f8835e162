# Wrong: begins the Fibonacci numbers one place too early.
class Solution:
    def climb_stairs(self, stages: int) -> int:
        before, ways = 1, 0
        for _ in range(stages):
            before, ways = ways, before + ways
        return ways
