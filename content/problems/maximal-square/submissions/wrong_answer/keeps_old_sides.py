# Wrong: lets a `0` cell inherit the square size from the cell above instead of resetting it.
class Solution:
    def maximal_square(self, matrix: list[str]) -> int:
        sides, longest = [0] * (len(matrix[0]) + 1), 0
        for row in matrix:
            above = sides[:]
            for c, cell in enumerate(row, start=1):
                if cell == "1":
                    sides[c] = 1 + min(sides[c - 1], above[c], above[c - 1])
            longest = max(longest, max(sides))
        return longest * longest
