class Solution:
    def n_queens(self, n: int, blocked: list[list[int]]) -> int:
        open_columns = [set(range(n)) for _ in range(n)]
        for row, column in blocked:
            open_columns[row].discard(column)
        columns = [False] * n
        rising = [False] * (2 * n - 1)  # diagonals, by row + column
        falling = [False] * (2 * n - 1)  # by row - column; negative indices wrap around

        # Counts the ways to fill this row and all rows below it.
        def placements(row: int) -> int:
            if row == n:
                return 1
            count = 0
            for column in open_columns[row]:
                if columns[column] or rising[row + column] or falling[row - column]:
                    continue
                columns[column] = rising[row + column] = falling[row - column] = True
                count += placements(row + 1)
                columns[column] = rising[row + column] = falling[row - column] = False
            return count

        return placements(0)
