# Wrong: rejects boards that have empty cells.
class Solution:
    def is_valid_sudoku(self, board: list[str]) -> bool:
        boxes = [
            "".join(row[left : left + 3] for row in board[top : top + 3])
            for top in (0, 3, 6)
            for left in (0, 3, 6)
        ]
        return all(set(cells) == set("123456789") for cells in [*board, *zip(*board), *boxes])
