# Wrong: returns the count for `n + 1` steps.
class Solution:
    def climb_stairs(self, n: int) -> int:
        ways = [0] * (n + 2)
        ways[1], ways[2] = 2, 3
        for step in range(3, n + 1):
            ways[step] = ways[step - 1] + ways[step - 2]
        return ways[n]
