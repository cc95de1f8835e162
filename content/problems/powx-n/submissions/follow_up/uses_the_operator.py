# Follow-up: leaves the work to Python.
class Solution:
    def my_pow(self, x: float, n: int) -> float:
        return x**n
