from math import factorial


class Solution:
    def generate(self, num_rows: int) -> list[list[int]]:
        return [
            [factorial(r) // (factorial(j) * factorial(r - j)) for j in range(r + 1)]
            for r in range(num_rows)
        ]
