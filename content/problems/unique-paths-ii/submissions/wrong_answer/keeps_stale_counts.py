# Wrong: lets an obstacle inherit the path count from the cell above instead of resetting it to 0.
class Solution:
    def unique_paths_with_obstacles(self, obstacle_grid: list[list[int]]) -> int:
        paths = [0] * len(obstacle_grid[0])
        paths[0] = 1
        for row in obstacle_grid:
            for column, cell in enumerate(row):
                if cell == 1:
                    continue
                elif column > 0:
                    paths[column] += paths[column - 1]
        return paths[-1]
