class Solution:
    def count_paths(self, rows: int, cols: int) -> int:
        paths = [[1] * cols for _ in range(rows)]  # The top row and left column stay 1.
        for row in range(1, rows):
            for col in range(1, cols):
                above, left = paths[row - 1][col], paths[row][col - 1]
                paths[row][col] = above + left + paths[row - 1][col - 1]
        return paths[rows - 1][cols - 1]
