class Solution:
    def solve_n_queens(self, n: int) -> list[list[str]]:
        boards: list[list[str]] = []
        rows: list[str] = []
        columns: set[int] = set()
        rising: set[int] = set()  # diagonals, by row + column
        falling: set[int] = set()  # diagonals, by row - column

        def place(row: int) -> None:
            if row == n:
                boards.append(rows.copy())
                return
            for column in range(n):
                if column in columns or row + column in rising or row - column in falling:
                    continue
                rows.append("." * column + "Q" + "." * (n - column - 1))
                columns.add(column)
                rising.add(row + column)
                falling.add(row - column)
                place(row + 1)
                rows.pop()
                columns.remove(column)
                rising.remove(row + column)
                falling.remove(row - column)

        place(0)
        return boards
