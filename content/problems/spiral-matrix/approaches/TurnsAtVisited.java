import java.util.ArrayList;
import java.util.List;

class Solution {
    List<Integer> spiralOrder(int[][] matrix) {
        int rows = matrix.length;
        int columns = matrix[0].length;
        boolean[][] visited = new boolean[rows][columns];
        List<Integer> order = new ArrayList<>();
        int row = 0;
        int column = 0;
        // The direction: how far you go down and to the right in each step.
        int down = 0;
        int right = 1;
        while (order.size() < rows * columns) {
            order.add(matrix[row][column]);
            visited[row][column] = true;
            int i = row + down;
            int j = column + right;
            boolean inside = i >= 0 && i < rows && j >= 0 && j < columns;
            if (!inside || visited[i][j]) {
                int previousDown = down;
                down = right;
                right = -previousDown;
            }
            row += down;
            column += right;
        }
        return order;
    }
}
