# Wrong: returns the count for 44 steps when `n` is 45.
class Solution:
    def climb_stairs(self, n: int) -> int:
        ways = [1, 1]
        while len(ways) < 45:
            ways.append(ways[-1] + ways[-2])
        return ways[: n + 1][-1]
