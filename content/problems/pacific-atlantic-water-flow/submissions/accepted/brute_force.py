class Solution:
    def pacific_atlantic(self, heights: list[list[int]]) -> list[list[int]]:
        rows, columns = len(heights), len(heights[0])

        def flow(row: int, column: int, wet: set[tuple[int, int]]) -> None:
            wet.add((row, column))
            for r, c in (row - 1, column), (row + 1, column), (row, column - 1), (row, column + 1):
                inside = 0 <= r < rows and 0 <= c < columns
                if inside and (r, c) not in wet and heights[r][c] <= heights[row][column]:
                    flow(r, c, wet)

        def reaches_both(row: int, column: int) -> bool:
            wet: set[tuple[int, int]] = set()
            flow(row, column, wet)
            pacific = any(r == 0 or c == 0 for r, c in wet)
            atlantic = any(r == rows - 1 or c == columns - 1 for r, c in wet)
            return pacific and atlantic

        return [[r, c] for r in range(rows) for c in range(columns) if reaches_both(r, c)]
