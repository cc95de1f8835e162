# Follow-up: searches a list of visited pixels for each neighbor, which takes n² steps.
class Solution:
    def flood_fill(self, image: list[list[int]], sr: int, sc: int, color: int) -> list[list[int]]:
        visited = [(sr, sc)]
        for row, column in visited:
            for r, c in ((row - 1, column), (row + 1, column), (row, column - 1), (row, column + 1)):
                inside = 0 <= r < len(image) and 0 <= c < len(image[0])
                if inside and image[r][c] == image[sr][sc] and (r, c) not in visited:
                    visited.append((r, c))
        for row, column in visited:
            image[row][column] = color
        return image
