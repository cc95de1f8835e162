import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Tries every column in every row, and only checks full boards.
class Solution {
    private final List<List<String>> boards = new ArrayList<>();

    List<List<String>> solveNQueens(int n) {
        place(new int[n], 0);
        return boards;
    }

    private void place(int[] columns, int row) {
        int n = columns.length;
        if (row < n) {
            for (int column = 0; column < n; column++) {
                columns[row] = column;
                place(columns, row + 1);
            }
        } else if (isValid(columns)) {
            boards.add(
                    Arrays.stream(columns)
                            .mapToObj(at -> ".".repeat(at) + "Q" + ".".repeat(n - at - 1))
                            .toList());
        }
    }

    private static boolean isValid(int[] columns) {
        for (int row = 0; row < columns.length; row++) {
            for (int above = 0; above < row; above++) {
                int distance = Math.abs(columns[row] - columns[above]);
                if (distance == 0 || distance == row - above) {
                    return false;
                }
            }
        }
        return true;
    }
}
