FAR = 1_000_000


class Solution:
    def shortest_path_binary_matrix(self, grid: list[list[int]]) -> int:
        side = len(grid)
        lengths = [[FAR] * (side + 2) for _ in range(side + 2)]  # padded on all sides
        lengths[0][0] = 0  # the only real cell next to this one is the start
        improved = True
        while improved:
            improved = False
            for r, row in enumerate(grid, 1):
                for c, cell in enumerate(row, 1):
                    length = 1 + min(min(line[c - 1 : c + 2]) for line in lengths[r - 1 : r + 2])
                    if cell == 0 and length < lengths[r][c]:
                        lengths[r][c] = length
                        improved = True
        return -1 if lengths[side][side] == FAR else lengths[side][side]
