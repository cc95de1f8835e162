class Solution:
    def largest_island(self, grid: list[list[int]]) -> int:
        side = len(grid)

        def area(row: int, col: int, seen: set[tuple[int, int]]) -> int:
            """Treats this cell as land, and measures its island."""
            seen.add((row, col))
            size = 1
            for r, c in ((row - 1, col), (row + 1, col), (row, col - 1), (row, col + 1)):
                if 0 <= r < side and 0 <= c < side and grid[r][c] == 1 and (r, c) not in seen:
                    size += area(r, c, seen)
            return size

        return max(area(row, col, set()) for row in range(side) for col in range(side))
