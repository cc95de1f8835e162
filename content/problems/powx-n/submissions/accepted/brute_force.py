class Solution:
    def my_pow(self, x: float, n: int) -> float:
        base = 1 / x if n < 0 else x
        result = 1.0
        for _ in range(abs(n)):
            result *= base
        return result
