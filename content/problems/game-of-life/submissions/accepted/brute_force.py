class Solution:
    def game_of_life(self, board: list[list[int]]) -> None:
        """Reads from a copy with a border of dead cells."""
        border = [0] * (len(board[0]) + 2)
        old = [border] + [[0, *row, 0] for row in board] + [border]
        for r, row in enumerate(board):
            for c, cell in enumerate(row):
                neighbors = sum(sum(line[c : c + 3]) for line in old[r : r + 3]) - cell
                row[c] = int(neighbors == 3 or (neighbors == 2 and cell == 1))
