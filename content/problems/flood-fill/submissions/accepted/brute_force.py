from itertools import product


class Solution:
    def flood_fill(self, image: list[list[int]], sr: int, sc: int, color: int) -> list[list[int]]:
        """Scans the whole image again and again, until no more pixels join the area."""
        area = {(sr, sc)}
        changed = True
        while changed:
            changed = False
            for r, c in product(range(len(image)), range(len(image[0]))):
                if (r, c) in area or image[r][c] != image[sr][sc]:
                    continue
                if area & {(r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1)}:
                    area.add((r, c))
                    changed = True
        for r, c in area:
            image[r][c] = color
        return image
