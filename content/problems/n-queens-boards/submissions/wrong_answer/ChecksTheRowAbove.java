import java.util.ArrayList;
import java.util.List;

// Wrong: only checks for diagonal attacks between adjacent rows.
class Solution {
    private final List<List<String>> boards = new ArrayList<>();

    List<List<String>> solveNQueens(int n) {
        place(new ArrayList<>(), -2, n);
        return boards;
    }

    private void place(List<String> rows, int previous, int n) {
        if (rows.size() == n) {
            boards.add(List.copyOf(rows));
        }
        for (int column = 0; column < n; column++) {
            String row = ".".repeat(column) + "Q" + ".".repeat(n - column - 1);
            if (!rows.contains(row) && Math.abs(column - previous) > 1) {
                rows.add(row);
                place(rows, column, n);
                rows.removeLast();
            }
        }
    }
}
