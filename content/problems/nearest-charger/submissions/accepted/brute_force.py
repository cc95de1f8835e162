from itertools import product


class Solution:
    def steps_to_charger(self, grid: list[str]) -> int:
        """Scans the whole grid once per step, for the cells that are that many steps away."""
        rows, cols = len(grid), len(grid[0])
        label = {(0, 0): 0}
        steps = farthest = 0
        while steps <= farthest:
            for row, col in product(range(rows), range(cols)):
                if label.get((row, col)) != steps:
                    continue
                if grid[row][col] == "C":
                    return steps
                for r, c in (row + 1, col), (row, col + 1), (row - 1, col), (row, col - 1):
                    if 0 <= r < rows and 0 <= c < cols and grid[r][c] != "#" and (r, c) not in label:
                        label[r, c] = farthest = steps + 1
            steps += 1
        return -1
