from itertools import product


# Too slow: tries every column in every row, which gives n^n boards.
class Solution:
    def solve_n_queens(self, n: int) -> list[list[str]]:
        return [
            ["." * column + "Q" + "." * (n - column - 1) for column in columns]
            for columns in product(range(n), repeat=n)
            if all(abs(columns[i] - columns[j]) not in (0, i - j) for i in range(n) for j in range(i))
        ]
