import java.util.ArrayList;
import java.util.List;

// Wrong: assumes the matrix is square.
class Solution {
    List<Integer> spiralOrder(int[][] matrix) {
        List<Integer> order = new ArrayList<>();
        int first = 0;
        int last = Math.min(matrix.length, matrix[0].length) - 1;
        while (first < last) {
            for (int i = first; i < last; i++) {
                order.add(matrix[first][i]);
            }
            for (int i = first; i < last; i++) {
                order.add(matrix[i][last]);
            }
            for (int i = last; i > first; i--) {
                order.add(matrix[last][i]);
            }
            for (int i = last; i > first; i--) {
                order.add(matrix[i][first]);
            }
            first++;
            last--;
        }
        if (first == last) {
            order.add(matrix[first][last]);
        }
        return order;
    }
}
