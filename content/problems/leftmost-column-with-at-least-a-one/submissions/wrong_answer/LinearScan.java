// Wrong: reads too many cells and exceeds the limit of 1,000 calls.
class Solution {
    int leftMostColumnWithOne(BinaryMatrix binaryMatrix) {
        List<Integer> size = binaryMatrix.dimensions();
        for (int col = 0; col < size.get(1); col++) {
            for (int row = 0; row < size.get(0); row++) {
                if (binaryMatrix.get(row, col) == 1) {
                    return col;
                }
            }
        }
        return -1;
    }
}
