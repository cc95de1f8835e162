// Wrong: marks elements to clear with the smallest 32-bit integer, which can also be a real value.
class Solution {
    void setZeroes(int[][] matrix) {
        for (int i = 0; i < matrix.length; i++) {
            for (int j = 0; j < matrix[i].length; j++) {
                if (matrix[i][j] == 0) {
                    for (int k = 0; k < matrix[i].length; k++) {
                        if (matrix[i][k] != 0) {
                            matrix[i][k] = Integer.MIN_VALUE;
                        }
                    }
                    for (int[] row : matrix) {
                        if (row[j] != 0) {
                            row[j] = Integer.MIN_VALUE;
                        }
                    }
                }
            }
        }
        for (int[] row : matrix) {
            for (int j = 0; j < row.length; j++) {
                if (row[j] == Integer.MIN_VALUE) {
                    row[j] = 0;
                }
            }
        }
    }
}
