import java.util.Arrays;
import java.util.Collections;

// Wrong: rotates counterclockwise instead of clockwise.
class Solution {
    void rotate(int[][] matrix) {
        for (int row = 0; row < matrix.length; row++) {
            for (int column = 0; column < row; column++) {
                int pixel = matrix[row][column];
                matrix[row][column] = matrix[column][row];
                matrix[column][row] = pixel;
            }
        }
        Collections.reverse(Arrays.asList(matrix));
    }
}
