# Keeps a row for at most 500 letters.
class Solution:
    def edit_distance(self, source: str, target: str) -> int:
        row = list(range(501))
        for i, letter in enumerate(source, 1):
            diagonal, row[0] = row[0], i
            for j, other in enumerate(target, 1):
                diagonal, row[j] = row[j], min(diagonal + (letter != other), row[j] + 1, row[j - 1] + 1)
        return row[len(target)]
