# Wrong: treats the first and last tiles as neighbors.
class Solution:
    def color_tiles(self, tiles: str) -> list[str]:
        found, path = [], []

        def explore(i: int) -> None:
            if i == len(tiles):
                found.append("".join(path))
                return
            options = "rgb" if tiles[i] == "?" else tiles[i]
            for color in options:
                if i > 0 and path[-1] == color:
                    continue
                path.append(color)
                explore(i + 1)
                path.pop()

        explore(0)
        return [row for row in found if len(row) == 1 or row[0] != row[-1]]
