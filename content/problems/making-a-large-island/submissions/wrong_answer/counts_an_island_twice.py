# Wrong: counts an island more than once when it touches the new land cell on several sides.
from itertools import product


class Solution:
    def largest_island(self, grid: list[list[int]]) -> int:
        side = len(grid)
        labels = [[0] * side for _ in range(side)]
        sizes = [0]  # label 0 is water

        def neighbors(row: int, col: int) -> list[tuple[int, int]]:
            around = (row - 1, col), (row + 1, col), (row, col - 1), (row, col + 1)
            return [(r, c) for r, c in around if 0 <= r < side and 0 <= c < side]

        def fill(row: int, col: int, label: int) -> int:
            stack = [(row, col)]
            size = 0
            while stack:
                r, c = stack.pop()
                if grid[r][c] == 1 and labels[r][c] == 0:
                    labels[r][c] = label
                    size += 1
                    stack.extend(neighbors(r, c))
            return size

        for row, col in product(range(side), repeat=2):
            if grid[row][col] == 1 and labels[row][col] == 0:
                sizes.append(fill(row, col, len(sizes)))

        largest = max(sizes)
        for row, col in product(range(side), repeat=2):
            if grid[row][col] == 0:
                touching = [labels[r][c] for r, c in neighbors(row, col)]
                largest = max(largest, 1 + sum(sizes[label] for label in touching))
        return largest
