class Solution:
    def is_happy(self, n: int) -> bool:
        # After the first step, there are only 810 different numbers, so this ends on the cycle.
        for _ in range(1_000):
            n = sum(int(digit) ** 2 for digit in str(n))
        return n == 1
