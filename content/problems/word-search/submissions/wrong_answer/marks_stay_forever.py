# Wrong: keeps cells marked after a failed path, even when it starts from another cell.
class Solution:
    def exist(self, board: list[str], word: str) -> bool:
        rows, columns = len(board), len(board[0])
        used: set[tuple[int, int]] = set()
        steps = (1, 0), (-1, 0), (0, 1), (0, -1)

        def spells(r: int, c: int, at: int) -> bool:
            if at == len(word):
                return True
            if not (0 <= r < rows and 0 <= c < columns):
                return False
            if (r, c) in used or board[r][c] != word[at]:
                return False
            used.add((r, c))
            found = any(spells(r + down, c + right, at + 1) for down, right in steps)
            return found

        return any(spells(r, c, 0) for r in range(rows) for c in range(columns))
