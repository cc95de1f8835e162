# Wrong: only checks neighbors in the same row and ignores the seats diagonally in front.
class Solution:
    def max_students(self, seats: list[str]) -> int:
        return sum((len(part) + 1) // 2 for row in seats for part in row.split("#"))
