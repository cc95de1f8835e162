STEPS = ((1, 0), (-1, 0), (0, 1), (0, -1))


class Solution:
    def max_area_of_island(self, grid: list[list[int]]) -> int:
        rows, columns = len(grid), len(grid[0])

        def area(r: int, c: int, seen: set[tuple[int, int]]) -> int:
            inside = 0 <= r < rows and 0 <= c < columns
            if not inside or grid[r][c] == 0 or (r, c) in seen:
                return 0
            seen.add((r, c))
            return 1 + sum(area(r + dr, c + dc, seen) for dr, dc in STEPS)

        return max(area(r, c, set()) for r in range(rows) for c in range(columns))
