import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

class Solution {
    private final List<List<String>> boards = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private final Set<Integer> columns = new HashSet<>();
    private final Set<Integer> rising = new HashSet<>(); // diagonals, by row + column
    private final Set<Integer> falling = new HashSet<>(); // diagonals, by row - column

    List<List<String>> solveNQueens(int n) {
        place(0, n);
        return boards;
    }

    private void place(int row, int n) {
        if (row == n) {
            boards.add(List.copyOf(rows));
        }
        for (int column = 0; column < n; column++) {
            if (columns.contains(column)
                    || rising.contains(row + column)
                    || falling.contains(row - column)) {
                continue;
            }
            rows.add(".".repeat(column) + "Q" + ".".repeat(n - column - 1));
            columns.add(column);
            rising.add(row + column);
            falling.add(row - column);
            place(row + 1, n);
            rows.removeLast();
            columns.remove(column);
            rising.remove(row + column);
            falling.remove(row - column);
        }
    }
}
