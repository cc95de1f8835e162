# Wrong: leaves the caller's matrix unchanged instead of modifying it in place.
class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        matrix = [list(column) for column in zip(*reversed(matrix))]
