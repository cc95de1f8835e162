# Wrong: increases the distance after every cell instead of after every level.
from collections import deque


EMPTY = 2**31 - 1


class Solution:
    def walls_and_gates(self, rooms: list[list[int]]) -> None:
        rows, columns = len(rooms), len(rooms[0])
        queue = deque((r, c) for r in range(rows) for c in range(columns) if rooms[r][c] == 0)
        steps = 0
        while queue:
            steps += 1
            row, column = queue.popleft()
            for r, c in (row + 1, column), (row - 1, column), (row, column + 1), (row, column - 1):
                if 0 <= r < rows and 0 <= c < columns and rooms[r][c] == EMPTY:
                    rooms[r][c] = steps
                    queue.append((r, c))
