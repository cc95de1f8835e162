# Wrong: returns 2 when `n` is 1.
class Solution:
    def climb_stairs(self, n: int) -> int:
        ways = [0] * max(3, n + 1)
        ways[1], ways[2] = 1, 2
        for step in range(3, n + 1):
            ways[step] = ways[step - 1] + ways[step - 2]
        return ways[-1]
