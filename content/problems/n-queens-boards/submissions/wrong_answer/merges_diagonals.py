# Wrong: identifies a diagonal by the absolute difference between row and column, which confuses two
# different diagonals.
class Solution:
    def solve_n_queens(self, n: int) -> list[list[str]]:
        boards: list[list[int]] = [[]]
        for row in range(n):
            boards = [
                [*board, column]
                for board in boards
                for column in range(n)
                if all(c != column and r + c != row + column and abs(r - c) != abs(row - column) for r, c in enumerate(board))
            ]
        return [["." * c + "Q" + "." * (n - c - 1) for c in board] for board in boards]
