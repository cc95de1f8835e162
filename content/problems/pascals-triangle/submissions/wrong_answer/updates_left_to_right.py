# Wrong: adds the entry at `j - 1` from the current row instead of the previous one.
class Solution:
    def generate(self, num_rows):
        triangle = []
        row = []
        for r in range(num_rows):
            row = row + [1]
            for j in range(1, r):
                row[j] += row[j - 1]
            triangle.append(row)
        return triangle
