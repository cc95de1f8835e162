# Wrong: returns the count modulo 1,000,000,007 instead of the exact count.
class Solution:
    def unique_paths_with_obstacles(self, obstacle_grid: list[list[int]]) -> int:
        paths = [0] * len(obstacle_grid[0])
        paths[0] = 1
        for row in obstacle_grid:
            for column, cell in enumerate(row):
                if cell == 1:
                    paths[column] = 0
                elif column > 0:
                    paths[column] += paths[column - 1]
        return paths[-1] % 1_000_000_007
