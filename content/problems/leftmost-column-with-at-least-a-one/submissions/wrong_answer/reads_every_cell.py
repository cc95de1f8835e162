# Wrong: reads too many cells and exceeds the limit of 1,000 calls.
class Solution:
    def leftMostColumnWithOne(self, binaryMatrix):
        rows, cols = binaryMatrix.dimensions()
        for col in range(cols):
            if any(binaryMatrix.get(row, col) for row in range(rows)):
                return col
        return -1
