from itertools import product


class Solution:
    def solve_n_queens(self, n: int) -> list[list[str]]:
        def is_valid(columns: tuple[int, ...]) -> bool:
            for row in range(n):
                for above in range(row):
                    if abs(columns[row] - columns[above]) in (0, row - above):
                        return False
            return True

        return [
            ["." * at + "Q" + "." * (n - at - 1) for at in columns]
            for columns in product(range(n), repeat=n)
            if is_valid(columns)
        ]
