// Wrong: doesn't rotate the middle row and column when the size is odd.
class Solution {
    void rotate(int[][] matrix) {
        int last = matrix.length - 1;
        for (int row = 0; row < matrix.length / 2; row++) {
            for (int column = 0; column < matrix.length / 2; column++) {
                int pixel = matrix[row][column];
                matrix[row][column] = matrix[last - column][row];
                matrix[last - column][row] = matrix[last - row][last - column];
                matrix[last - row][last - column] = matrix[column][last - row];
                matrix[column][last - row] = pixel;
            }
        }
    }
}
