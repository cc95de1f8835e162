# Wrong: lists a board twice when its top queen is in the middle column.
class Solution:
    def solve_n_queens(self, n: int) -> list[list[str]]:
        boards = [[column] for column in range((n + 1) // 2)]
        for row in range(1, n):
            boards = [
                [*board, column]
                for board in boards
                for column in range(n)
                if all(abs(c - column) not in (0, row - r) for r, c in enumerate(board))
            ]
        boards += [[n - 1 - c for c in board] for board in boards]
        return [["." * c + "Q" + "." * (n - c - 1) for c in board] for board in boards]
