# Wrong: also lets a deployment take three stages.
class Solution:
    def climb_stairs(self, stages: int) -> int:
        third, second, ways = 0, 0, 1
        for _ in range(stages):
            third, second, ways = second, ways, third + second + ways
        return ways
