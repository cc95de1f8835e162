import java.util.ArrayList;
import java.util.List;

// Follow-up: keeps the visited positions in a list and searches it before each step: n² steps.
class Solution {
    List<Integer> spiralOrder(int[][] matrix) {
        int rows = matrix.length;
        int columns = matrix[0].length;
        List<Integer> order = new ArrayList<>();
        List<List<Integer>> visited = new ArrayList<>();
        int row = 0;
        int column = 0;
        int down = 0;
        int right = 1;
        while (order.size() < rows * columns) {
            order.add(matrix[row][column]);
            visited.add(List.of(row, column));
            int i = row + down;
            int j = column + right;
            if (i < 0 || i >= rows || j < 0 || j >= columns || visited.contains(List.of(i, j))) {
                int turned = -down;
                down = right;
                right = turned;
            }
            row += down;
            column += right;
        }
        return order;
    }
}
