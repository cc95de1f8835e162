# Wrong: returns the height of the bottom-right cell instead of the highest cell on the route.
from heapq import heappop, heappush


class Solution:
    def swim_in_water(self, grid: list[list[int]]) -> int:
        last = len(grid) - 1
        heap, seen = [(grid[0][0], 0, 0)], {(0, 0)}
        level = 0
        while True:
            height, row, column = heappop(heap)
            level = height
            if row == column == last:
                return level
            for r, c in (row + 1, column), (row, column + 1), (row - 1, column), (row, column - 1):
                if 0 <= r <= last and 0 <= c <= last and (r, c) not in seen:
                    seen.add((r, c))
                    heappush(heap, (grid[r][c], r, c))
