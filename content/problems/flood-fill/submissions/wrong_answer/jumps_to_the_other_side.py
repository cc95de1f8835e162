# Wrong: wraps around from the top or left edge to the opposite side of the image.
class Solution:
    def flood_fill(self, image: list[list[int]], sr: int, sc: int, color: int) -> list[list[int]]:
        old = image[sr][sc]
        if old == color:
            return image
        image[sr][sc] = color
        waiting = [(sr, sc)]
        while waiting:
            row, column = waiting.pop()
            for r, c in ((row - 1, column), (row + 1, column), (row, column - 1), (row, column + 1)):
                if r < len(image) and c < len(image[0]) and image[r][c] == old:
                    image[r][c] = color
                    waiting.append((r, c))
        return image
