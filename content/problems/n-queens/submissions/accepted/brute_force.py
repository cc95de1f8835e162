from itertools import product


class Solution:
    def n_queens(self, n: int, blocked: list[list[int]]) -> int:
        def is_valid(columns: tuple[int, ...]) -> bool:
            for lower in range(n):
                for upper in range(lower):
                    if abs(columns[lower] - columns[upper]) in (0, lower - upper):
                        return False
            return all(columns[row] != column for row, column in blocked)

        return sum(is_valid(columns) for columns in product(range(n), repeat=n))
