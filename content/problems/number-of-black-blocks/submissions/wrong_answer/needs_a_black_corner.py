# Wrong: only looks at the top-left cell of each block.
from collections import defaultdict


class Solution:
    def count_black_blocks(self, m: int, n: int, coordinates: list[list[int]]) -> list[int]:
        black_cells = defaultdict(int)
        for row, col in coordinates:
            for top in (row,):
                for left in (col,):
                    if 0 <= top < m - 1 and 0 <= left < n - 1:
                        black_cells[top, left] += 1
        counts = [0] * 5
        counts[0] = (m - 1) * (n - 1) - len(black_cells)
        for black in black_cells.values():
            counts[black] += 1
        return counts
