# Wrong: lets a negative index wrap around to the opposite edge.
class Solution:
    def exist(self, board: list[str], word: str) -> bool:
        cells = [list(row) for row in board]

        def leads(r: int, c: int, at: int) -> bool:
            if at == len(word):
                return True
            if r >= len(cells) or c >= len(cells[0]) or cells[r][c] != word[at]:
                return False
            cells[r][c] = ""
            found = any(
                leads(r + dr, c + dc, at + 1) for dr, dc in ((0, 1), (1, 0), (0, -1), (-1, 0))
            )
            cells[r][c] = word[at]
            return found

        return any(leads(r, c, 0) for r in range(len(cells)) for c in range(len(cells[0])))
