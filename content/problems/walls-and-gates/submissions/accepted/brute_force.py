EMPTY = 2**31 - 1


class Solution:
    def walls_and_gates(self, rooms: list[list[int]]) -> None:
        rows, columns = len(rooms), len(rooms[0])

        def at(r: int, c: int) -> int:
            inside = 0 <= r < rows and 0 <= c < columns
            return rooms[r][c] if inside and rooms[r][c] >= 0 else EMPTY

        changed = True
        while changed:
            changed = False
            for r in range(rows):
                for c in range(columns):
                    steps = 1 + min(at(r - 1, c), at(r + 1, c), at(r, c - 1), at(r, c + 1))
                    if steps < rooms[r][c]:
                        rooms[r][c] = steps
                        changed = True
