# Wrong: lets the robot move through shelves.
from collections import deque


class Solution:
    def steps_to_charger(self, grid: list[str]) -> int:
        rows, cols = len(grid), len(grid[0])
        seen = {(0, 0)}
        todo = deque([(0, 0, 0)])
        while todo:
            row, col, steps = todo.popleft()
            if grid[row][col] == "C":
                return steps
            for r, c in (row + 1, col), (row, col + 1), (row - 1, col), (row, col - 1):
                if 0 <= r < rows and 0 <= c < cols and (r, c) not in seen:
                    seen.add((r, c))
                    todo.append((r, c, steps + 1))
        return -1
