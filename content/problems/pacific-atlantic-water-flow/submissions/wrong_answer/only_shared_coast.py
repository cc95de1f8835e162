# Wrong: returns only the cells that touch both oceans.
def neighbors(row: int, column: int) -> list[tuple[int, int]]:
    return [(row - 1, column), (row + 1, column), (row, column - 1), (row, column + 1)]


class Solution:
    def pacific_atlantic(self, heights: list[list[int]]) -> list[list[int]]:
        rows, columns = len(heights), len(heights[0])

        def uphill_from(coast: set[tuple[int, int]]) -> set[tuple[int, int]]:
            reached = set(coast)
            waiting = list(coast)
            while waiting:
                row, column = waiting.pop()
                height = heights[row][column]
                for r, c in neighbors(row, column):
                    if 0 <= r < rows and 0 <= c < columns and heights[r][c] >= height:
                        if (r, c) in reached:
                            reached.add((r, c))
            return reached

        pacific = {(row, 0) for row in range(rows)} | {(0, column) for column in range(columns)}
        atlantic = {(rows - 1 - row, columns - 1 - column) for row, column in pacific}
        return [[row, column] for row, column in uphill_from(pacific) & uphill_from(atlantic)]
