# Too slow: computes the half power twice, which takes about 2n calls.
class Solution:
    def my_pow(self, x: float, n: int) -> float:
        if n < 0:
            return self.my_pow(1 / x, -n)
        if n == 0:
            return 1.0
        return self.my_pow(x, n // 2) * self.my_pow(x, n // 2) * (x if n % 2 else 1)
