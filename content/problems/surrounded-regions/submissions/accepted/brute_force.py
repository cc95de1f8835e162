class Solution:
    def solve(self, board: list[list[str]]) -> None:
        rows, columns = len(board), len(board[0])

        def escapes(r: int, c: int, seen: set[tuple[int, int]]) -> bool:
            if not (0 <= r < rows and 0 <= c < columns):
                return True
            if board[r][c] != "O" or (r, c) in seen:
                return False
            seen.add((r, c))
            neighbors = (r + 1, c), (r - 1, c), (r, c + 1), (r, c - 1)
            return any(escapes(row, column, seen) for row, column in neighbors)

        for r in range(rows):
            for c in range(columns):
                if not escapes(r, c, set()):
                    board[r][c] = "X"
