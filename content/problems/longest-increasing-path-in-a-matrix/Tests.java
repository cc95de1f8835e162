import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one cell", rows(ints(0)));
        suite.edge("a falling row", rows(ints(3, 2, 1, 0)));
        suite.edge("a rising column", rows(ints(0), ints(1), ints(2)));
        suite.edge(
                "the smallest and largest values",
                rows(ints(0, Integer.MAX_VALUE, Integer.MAX_VALUE - 1)));
        suite.edge("a spiral", rows(ints(1, 2, 3), ints(8, 9, 4), ints(7, 6, 5)));
        suite.edge("the path avoids the smallest value", rows(ints(0, 9, 3, 2, 1)));
        suite.extreme("a winding path that rises to the top left", falling(200, false));
        suite.extreme("an upright winding path that rises to the left", falling(200, true));
        suite.random("many equal values", 30, r -> matrix(r, 4));
        suite.random("few equal values", 40, r -> matrix(r, 50));
        suite.random("close to the largest value", 20, r -> within(r, Integer.MAX_VALUE - 30));
        suite.random("any values", 20, r -> within(r, 0));
        suite.random("a hidden path that turns at random", 40, Tests::hiddenPath);
        suite.scale("a slope", sizesUpTo(40_000), (r, n) -> rising(side(n), false));
        suite.scale("one winding path", sizesUpTo(40_000), (r, n) -> rising(side(n), true));
    }

    private static Input matrix(Rand r, int high) {
        int columns = r.between(1, 6);
        int[][] matrix = new int[r.between(1, 6)][];
        Arrays.setAll(matrix, i -> r.ints(columns, 0, high));
        return input((Object) matrix);
    }

    private static Input rising(int side, boolean winding) {
        int[][] matrix = new int[side][side];
        for (int r = 0; r < side; r++) {
            for (int c = 0; c < side; c++) {
                matrix[r][c] = winding ? r * side + (r % 2 == 0 ? c : side - 1 - c) : r + c;
            }
        }
        return input((Object) matrix);
    }

    private static int side(int cells) {
        return (int) Math.round(Math.sqrt(cells));
    }

    private static void requireRectangle(int[][] grid, int sideMax) {
        require(grid.length >= 1 && grid.length <= sideMax, "there are 1 to " + sideMax + " rows");
        for (int[] row : grid) {
            require(
                    row.length >= 1 && row.length <= sideMax,
                    "there are 1 to " + sideMax + " columns");
            require(row.length == grid[0].length, "all rows have the same length");
        }
    }

    private static Input falling(int side, boolean upright) {
        int[][] matrix = new int[side][side];
        for (int r = 0; r < side; r++) {
            for (int c = 0; c < side; c++) {
                int step = r * side + (r % 2 == 0 ? c : side - 1 - c);
                matrix[upright ? c : r][upright ? r : c] = side * side - step;
            }
        }
        return input((Object) matrix);
    }

    private static Input within(Rand r, int low) {
        int columns = r.between(2, 6);
        int[][] matrix = new int[r.between(2, 6)][];
        Arrays.setAll(matrix, i -> r.ints(columns, low, Integer.MAX_VALUE));
        return input((Object) matrix);
    }

    private static Input hiddenPath(Rand r) {
        int side = r.between(4, 7);
        int[][] matrix = new int[side][];
        Arrays.setAll(matrix, i -> r.ints(side, 0, 99));
        boolean[][] used = new boolean[side][side];
        int row = r.between(0, side - 1);
        int column = r.between(0, side - 1);
        int value = 10;
        for (int tries = 0; tries < 100; tries++) {
            int step = r.pick(-1, 1);
            int down = r.pick(0, step);
            int nextRow = Math.clamp(row + down, 0, side - 1);
            int nextColumn = Math.clamp(column + step - down, 0, side - 1);
            if (!used[nextRow][nextColumn]) {
                row = nextRow;
                column = nextColumn;
                used[row][column] = true;
                value += r.between(1, 3);
                matrix[row][column] = value;
            }
        }
        return input((Object) matrix);
    }

    static void valid(int[][] matrix) {
        requireRectangle(matrix, 200);
        for (int[] row : matrix) {
            requireAll(row, 0, Integer.MAX_VALUE, "matrix");
        }
    }
}
