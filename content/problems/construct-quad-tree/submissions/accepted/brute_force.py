class Solution:
    def construct(self, grid: list[list[int]]) -> Node:
        def build(row: int, col: int, size: int) -> Node:
            """Scans the square before it decides to split it."""
            ones = sum(sum(line[col : col + size]) for line in grid[row : row + size])
            node = Node(ones > 0, ones in (0, size * size))
            if not node.isLeaf:
                half = size // 2
                node.topLeft = build(row, col, half)
                node.topRight = build(row, col + half, half)
                node.bottomLeft = build(row + half, col, half)
                node.bottomRight = build(row + half, col + half, half)
            return node

        return build(0, 0, len(grid))
