# Wrong: leaves the board unchanged.
class Solution:
    def solve(self, board: list[list[str]]) -> None:
        rows, columns = len(board), len(board[0])
        safe = [[False] * columns for _ in board]
        stack = [(r, c) for r in range(rows) for c in range(columns) if r in (0, rows - 1) or c in (0, columns - 1)]
        while stack:
            r, c = stack.pop()
            if 0 <= r < rows and 0 <= c < columns and board[r][c] == "O" and not safe[r][c]:
                safe[r][c] = True
                stack += (r + 1, c), (r, c + 1), (r - 1, c), (r, c - 1)
        for r in range(rows):
            for c in range(columns):
                if not safe[r][c]:
                    board[r][c] == "X"
