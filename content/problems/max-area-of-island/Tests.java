import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one land cell", rows(ints(1)));
        suite.edge("one water cell", rows(ints(0)));
        suite.edge("land at both ends of a row", rows(ints(1, 0, 1, 1)));
        suite.edge("land at both ends of a column", rows(ints(1), ints(0), ints(1)));
        suite.edge("a square", rows(ints(1, 1), ints(1, 1)));
        suite.edge("a U", rows(ints(1, 0, 1), ints(1, 1, 1)));
        suite.edge("a lake", rows(ints(1, 1, 1), ints(1, 0, 1), ints(1, 1, 1)));
        suite.extreme("the largest of 45,000 islands comes last", checkered(300));
        suite.extreme("one island that winds up and down", winding(299));
        suite.random("small grids", 70, r -> grid(r, r.between(1, 7), r.between(1, 7), 0.55));
        suite.random(
                "ragged islands", 30, r -> grid(r, r.between(12, 22), r.between(12, 22), 0.58));
        suite.random("wide grids", 5, r -> grid(r, r.between(1, 3), 300, 0.7));
        suite.random("tall grids", 5, r -> grid(r, 300, r.between(1, 3), 0.7));
        suite.scale(
                "only land",
                including(2_500, sizesUpTo(90_000)),
                (r, n) -> grid(r, side(n), side(n), 1));
        suite.scale(
                "many islands",
                including(2_500, sizesUpTo(90_000)),
                (r, n) -> grid(r, side(n), side(n), 0.4));
        suite.extreme("the largest of more than 1,200 islands comes last", checkered(50));
        suite.extreme("one island that winds through 49 columns", winding(49));
    }

    private static Input grid(Rand r, int rows, int columns, double land) {
        int[][] grid = new int[rows][columns];
        for (int[] row : grid) {
            Arrays.setAll(row, i -> r.chance(land) ? 1 : 0);
        }
        return input((Object) grid);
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

    private static Input checkered(int side) {
        int[][] grid = new int[side][side];
        for (int i = 0; i < side * side; i++) {
            grid[i / side][i % side] = (i / side + i % side + 1) % 2;
        }
        grid[side - 1][side - 2] = 1;
        return input((Object) grid);
    }

    /// Every other column is water, except at its top or its bottom in turn.
    private static Input winding(int side) {
        int[][] grid = new int[side][side];
        for (int[] row : grid) {
            Arrays.setAll(row, column -> 1 - column % 2);
        }
        for (int column = 1; column < side; column += 2) {
            grid[column % 4 == 1 ? side - 1 : 0][column] = 1;
        }
        return input((Object) grid);
    }

    static void valid(int[][] grid) {
        requireRectangle(grid, 300);
        for (int[] row : grid) {
            requireAll(row, 0, 1, "grid");
        }
    }

    static void known(int[][] grid) {
        require(
                grid.length <= 50 && grid[0].length <= 50,
                "What if the grid has 300 rows and 300 columns?");
    }
}
