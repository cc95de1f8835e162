# Too slow: counts the ways below each stage again and again: exponential.
class Solution:
    def climb_stairs(self, stages: int) -> int:
        if stages <= 1:
            return 1
        return self.climb_stairs(stages - 1) + self.climb_stairs(stages - 2)
