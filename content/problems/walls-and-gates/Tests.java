import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one room", rows(ints(EMPTY)));
        suite.edge("one wall", rows(ints(-1)));
        suite.edge("one gate", rows(ints(0)));
        suite.edge("no gate", rows(ints(EMPTY, EMPTY), ints(-1, EMPTY)));
        suite.edge("a gate only diagonally", rows(ints(0, -1), ints(-1, EMPTY)));
        suite.edge("gates at both ends", rows(ints(0, EMPTY, EMPTY, EMPTY, EMPTY, 0)));
        suite.edge("three rows of 250 cells", floor(Rand.seeded(2), 3, 250, 0.005, 0.05));
        suite.edge("three columns of 250 cells", floor(Rand.seeded(3), 250, 3, 0.005, 0.05));
        suite.random(
                "small floors", 70, r -> floor(r, r.between(1, 6), r.between(1, 6), 0.12, 0.25));
        suite.random(
                "few gates and many walls",
                40,
                r -> floor(r, r.between(7, 18), r.between(7, 18), 0.02, 0.3));
        suite.scale("a winding corridor", sizesUpTo(62_500), (r, n) -> corridor(side(n), -1));
        suite.scale("many gates", sizesUpTo(62_500), (r, n) -> floor(r, side(n), side(n), 0.1, 0));
        suite.scale("a corridor lined with gates", sizesUpTo(62_500), (r, n) -> lined(side(n)));
        suite.extreme("a room 30,000 steps away", corridor(249, -1));
        suite.extreme("an open floor with few gates", floor(Rand.seeded(1), 250, 250, 0.0001, 0));
    }

    private static final int EMPTY = Integer.MAX_VALUE;

    private static Input floor(Rand r, int rows, int columns, double gates, double walls) {
        int[][] rooms = new int[rows][columns];
        for (int[] row : rooms) {
            Arrays.setAll(row, i -> r.chance(gates) ? 0 : r.chance(walls) ? -1 : EMPTY);
        }
        return input((Object) rooms);
    }

    /// Searched one by one, every second row of gates improves the whole rest of the corridor.
    private static Input lined(int side) {
        return corridor(side, 0);
    }

    private static Input corridor(int side, int border) {
        int[][] rooms = new int[side][side];
        for (int r = 0; r < side; r++) {
            Arrays.fill(rooms[r], r % 2 == 0 ? EMPTY : border);
            rooms[r][r % 4 == 1 ? side - 1 : 0] = EMPTY;
        }
        rooms[(side - 1) / 2 * 2][0] = 0;
        return input((Object) rooms);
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

    static void valid(int[][] rooms) {
        requireRectangle(rooms, 250);
        require(
                Arrays.stream(rooms)
                        .flatMapToInt(Arrays::stream)
                        .allMatch(cell -> cell == -1 || cell == 0 || cell == EMPTY),
                "every cell is -1, 0, or 2147483647");
    }
}
