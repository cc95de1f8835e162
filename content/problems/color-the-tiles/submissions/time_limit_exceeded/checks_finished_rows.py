from itertools import pairwise, product


# Too slow: paints every blank tile before it compares any neighbors.
class Solution:
    def color_tiles(self, tiles: str) -> list[str]:
        options = ["rgb" if tile == "?" else tile for tile in tiles]
        found = []
        for row in product(*options):
            if all(left != right for left, right in pairwise(row)):
                found.append("".join(row))
        return found
