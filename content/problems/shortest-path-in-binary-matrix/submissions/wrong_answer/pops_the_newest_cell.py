# Wrong: searches depth first, so the first path it finds may not be the shortest.
class Solution:
    def shortest_path_binary_matrix(self, grid: list[list[int]]) -> int:
        if grid[0][0]:
            return -1
        n = len(grid)
        grid[0][0] = 1
        pending = [(0, 0, 1)]
        while pending:
            row, col, length = pending.pop()
            if row == col == n - 1:
                return length
            for r in range(max(0, row - 1), min(n, row + 2)):
                for c in range(max(0, col - 1), min(n, col + 2)):
                    if grid[r][c] == 0:
                        grid[r][c] = 1
                        pending.append((r, c, length + 1))
        return -1
