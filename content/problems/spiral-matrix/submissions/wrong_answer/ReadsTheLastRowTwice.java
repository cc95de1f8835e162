import java.util.ArrayList;
import java.util.List;

// Wrong: repeats elements when the innermost layer is a single row or column.
class Solution {
    List<Integer> spiralOrder(int[][] matrix) {
        List<Integer> order = new ArrayList<>();
        int top = 0;
        int bottom = matrix.length - 1;
        int left = 0;
        int right = matrix[0].length - 1;
        while (top <= bottom && left <= right) {
            for (int column = left; column <= right; column++) {
                order.add(matrix[top][column]);
            }
            top++;
            for (int row = top; row <= bottom; row++) {
                order.add(matrix[row][right]);
            }
            right--;
            for (int column = right; column >= left; column--) {
                order.add(matrix[bottom][column]);
            }
            bottom--;
            for (int row = bottom; row >= top; row--) {
                order.add(matrix[row][left]);
            }
            left++;
        }
        return order;
    }
}
