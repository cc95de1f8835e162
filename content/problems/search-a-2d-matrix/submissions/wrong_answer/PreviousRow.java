// Wrong: searches the previous row when the target is the first value of a row.
class Solution {
    boolean searchMatrix(int[][] matrix, int target) {
        int row = 0;
        while (row < matrix.length && matrix[row][0] < target) {
            row++;
        }
        if (row == 0) {
            return matrix[0][0] == target;
        }
        for (int value : matrix[row - 1]) {
            if (value == target) {
                return true;
            }
        }
        return false;
    }
}
