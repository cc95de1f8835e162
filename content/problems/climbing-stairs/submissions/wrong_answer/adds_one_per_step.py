# Wrong: returns `n` itself, which is right only up to three steps.
class Solution:
    def climb_stairs(self, n: int) -> int:
        ways = [0] * (n + 2)
        ways[1], ways[2] = 1, 2
        for step in range(3, n + 1):
            ways[step] = ways[step - 1] + 1
        return ways[n]
