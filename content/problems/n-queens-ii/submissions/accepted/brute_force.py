from itertools import product


class Solution:
    def total_n_queens(self, n: int) -> int:
        def is_safe(columns: tuple[int, ...]) -> bool:
            for i in range(n):
                for j in range(i):
                    if abs(columns[i] - columns[j]) in (0, i - j):
                        return False
            return True

        return sum(is_safe(columns) for columns in product(range(n), repeat=n))
