import java.util.LinkedList;
import java.util.List;

// Too much memory: copies all pixels into a linked list.
class Solution {
    void rotate(int[][] matrix) {
        List<Integer> pixels = new LinkedList<>();
        for (int[] row : matrix) {
            for (int pixel : row) {
                pixels.add(pixel);
            }
        }
        int side = matrix.length;
        for (int row = 0; row < side; row++) {
            for (int column = 0; column < side; column++) {
                matrix[row][column] = pixels.get((side - 1 - column) * side + row);
            }
        }
    }
}
