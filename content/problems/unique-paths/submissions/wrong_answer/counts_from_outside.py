from math import comb


# Wrong: counts the paths in a grid with one extra row and one extra column.
class Solution:
    def unique_paths(self, m: int, n: int) -> int:
        return comb(m + n, m)
