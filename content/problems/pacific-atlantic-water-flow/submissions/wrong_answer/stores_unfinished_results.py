# Wrong: caches a cell's result before it's complete, which loses paths across cells of equal
# height.
class Solution:
    def pacific_atlantic(self, heights: list[list[int]]) -> list[list[int]]:
        rows, columns = len(heights), len(heights[0])
        oceans: dict[tuple[int, int], set[str]] = {}

        def flow(row: int, column: int) -> set[str]:
            if (row, column) in oceans:
                return oceans[row, column]
            found: set[str] = set()
            oceans[row, column] = set()
            for r, c in (row - 1, column), (row, column - 1), (row + 1, column), (row, column + 1):
                if r < 0 or c < 0:
                    found.add("Pacific")
                elif r == rows or c == columns:
                    found.add("Atlantic")
                elif heights[r][c] <= heights[row][column]:
                    found |= flow(r, c)
            oceans[row, column] = found
            return found

        return [[r, c] for r in range(rows) for c in range(columns) if len(flow(r, c)) == 2]
