# Wrong: treats every free cell in the first row as reachable, even past an obstacle.
class Solution:
    def unique_paths_with_obstacles(self, obstacle_grid: list[list[int]]) -> int:
        paths = [1 - cell for cell in obstacle_grid[0]]
        for row in obstacle_grid[1:]:
            for column, cell in enumerate(row):
                if cell == 1:
                    paths[column] = 0
                elif column > 0:
                    paths[column] += paths[column - 1]
        return paths[-1]
