import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one cell", rows(ints(0)));
        suite.edge("only zeros", rows(ints(0, 0), ints(0, 0)));
        suite.edge("a zero at the end of a row", rows(ints(1, 1, 1, 0)));
        suite.edge("a zero at the end of a column", rows(ints(1), ints(1), ints(0)));
        suite.edge("a zero at the top right", rows(ints(1, 1, 0), ints(1, 1, 1), ints(1, 1, 1)));
        suite.edge("a zero at the bottom left", rows(ints(1, 1, 1), ints(1, 1, 1), ints(0, 1, 1)));
        suite.random("few zeros", 60, r -> sparse(r, r.between(1, 8), r.between(1, 8)));
        suite.random("larger matrices", 30, r -> sparse(r, r.between(12, 24), r.between(12, 24)));
        suite.scale(
                "the lower half is zeros",
                including(10_000, sizesUpTo(90_000)),
                (r, n) -> zerosFrom(side(n), side(n), n / 2));
        suite.scale(
                "one zero in the last corner",
                including(10_000, sizesUpTo(90_000)),
                (r, n) -> zerosFrom(side(n), side(n), side(n) * side(n) - 1));
        suite.extreme("a long strip with one zero", zerosFrom(18, 5000, 89_999));
        suite.extreme("a tall strip with one zero", zerosFrom(5000, 2, 9_999));
        suite.extreme("one zero at the top right of a large matrix", oneZero(250, 0, 249));
        suite.extreme(
                "two rows of 5,000 cells, and only the last cell is zero",
                zerosFrom(2, 5_000, 9_999));
        suite.extreme("one zero at the top right of 100 rows", oneZero(100, 0, 99));
    }

    private static Input sparse(Rand r, int rows, int columns) {
        int[][] mat = new int[rows][];
        Arrays.setAll(mat, i -> r.ints(columns, 1, 1));
        for (int zeros = r.between(1, 5); zeros > 0; zeros--) {
            mat[r.between(0, rows - 1)][r.between(0, columns - 1)] = 0;
        }
        return input((Object) mat);
    }

    private static Input zerosFrom(int rows, int columns, int first) {
        int[][] mat = new int[rows][columns];
        for (int i = 0; i < first; i++) {
            mat[i / columns][i % columns] = 1;
        }
        return input((Object) mat);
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

    private static Input oneZero(int side, int row, int column) {
        int[][] mat = new int[side][side];
        for (int[] cells : mat) {
            Arrays.fill(cells, 1);
        }
        mat[row][column] = 0;
        return input((Object) mat);
    }

    static void valid(int[][] mat) {
        requireRectangle(mat, 5000);
        require(mat.length * mat[0].length <= 90_000, "mat has at most 90,000 cells");
        for (int[] row : mat) {
            requireAll(row, 0, 1, "mat");
        }
        require(
                Arrays.stream(mat).flatMapToInt(Arrays::stream).anyMatch(cell -> cell == 0),
                "at least one cell is 0");
    }

    static void known(int[][] mat) {
        require(mat.length * mat[0].length <= 10_000, "What if the matrix has 90,000 cells?");
    }
}
