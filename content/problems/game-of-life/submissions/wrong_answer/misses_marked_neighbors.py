# Wrong: stops counting a neighbor as live once it has marked it to survive.
class Solution:
    def game_of_life(self, board: list[list[int]]) -> None:
        rows, columns = len(board), len(board[0])
        for row in range(rows):
            for column in range(columns):
                alive = board[row][column]
                neighbors = -alive
                for r in range(max(0, row - 1), min(rows, row + 2)):
                    for c in range(max(0, column - 1), min(columns, column + 2)):
                        neighbors += board[r][c] == 1
                if neighbors == 3 or (neighbors == 2 and alive):
                    board[row][column] |= 2
        for cells in board:
            for column in range(columns):
                cells[column] >>= 1
