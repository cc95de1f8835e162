# Wrong: returns the count modulo 1,000,000,007 where the exact count is required.
MODULUS = 1_000_000_007


class Solution:
    def climb_stairs(self, n: int) -> int:
        previous, ways = 0, 1  # ways to reach the previous and the current step
        for _ in range(n):
            previous, ways = ways, (previous + ways) % MODULUS
        return ways
