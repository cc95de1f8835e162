// Follow-up: searches the whole row and column of each element, up to n/2 steps if there's no 0.
class Solution {
    void setZeroes(int[][] matrix) {
        boolean[][] clears = new boolean[matrix.length][matrix[0].length];
        for (int i = 0; i < matrix.length; i++) {
            for (int j = 0; j < matrix[i].length; j++) {
                clears[i][j] = hasZero(matrix, i, j);
            }
        }
        for (int i = 0; i < matrix.length; i++) {
            for (int j = 0; j < matrix[i].length; j++) {
                if (clears[i][j]) {
                    matrix[i][j] = 0;
                }
            }
        }
    }

    private static boolean hasZero(int[][] matrix, int i, int j) {
        for (int value : matrix[i]) {
            if (value == 0) {
                return true;
            }
        }
        for (int[] row : matrix) {
            if (row[j] == 0) {
                return true;
            }
        }
        return false;
    }
}
