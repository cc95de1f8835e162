class Solution:
    def swim_in_water(self, grid: list[list[int]]) -> int:
        k = len(grid)

        def can_cross(level: int) -> bool:
            seen = set()
            stack = [(0, 0)]
            while stack:
                r, c = stack.pop()
                if 0 <= r < k and 0 <= c < k and (r, c) not in seen and grid[r][c] <= level:
                    seen.add((r, c))
                    stack += [(r + 1, c), (r - 1, c), (r, c + 1), (r, c - 1)]
            return (k - 1, k - 1) in seen

        level = 0
        while not can_cross(level):
            level += 1
        return level
