// Wrong: clears the first row too early, then treats those new zeros as a reason to clear their
// columns.
class Solution {
    void setZeroes(int[][] matrix) {
        boolean clearsFirstColumn = false;
        for (int[] row : matrix) {
            clearsFirstColumn |= row[0] == 0;
            for (int column = 1; column < row.length; column++) {
                if (row[column] == 0) {
                    row[0] = 0;
                    matrix[0][column] = 0;
                }
            }
        }
        for (int[] row : matrix) {
            for (int column = 1; column < row.length; column++) {
                if (row[0] == 0 || matrix[0][column] == 0) {
                    row[column] = 0;
                }
            }
            if (clearsFirstColumn) {
                row[0] = 0;
            }
        }
    }
}
