# Wrong: doesn't handle a grid without land.
class Solution:
    def max_area_of_island(self, grid: list[list[int]]) -> int:
        rows, columns = len(grid), len(grid[0])

        def sink(row: int, column: int) -> int:
            stack, area = [(row, column)], 0
            grid[row][column] = 0
            while stack:
                row, column = stack.pop()
                area += 1
                for r, c in (row + 1, column), (row, column + 1), (row - 1, column), (row, column - 1):
                    if 0 <= r < rows and 0 <= c < columns and grid[r][c]:
                        grid[r][c] = 0
                        stack.append((r, c))
            return area

        return max(sink(r, c) for r in range(rows) for c in range(columns) if grid[r][c])
