import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIDE_MAX = 200;
    private static final int HEIGHT_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one cell", island("5"));
        suite.edge("one row", island("3 1 2 1"));
        suite.edge("one column", island("3", "1", "2", "1"));
        suite.edge("two by two, all different", island("1 2", "3 4"));
        suite.edge("two by two, the other way around", island("4 3", "2 1"));
        suite.edge("flat ground", island("7 7 7", "7 7 7", "7 7 7"));
        suite.edge("a peak in the middle", island("1 1 1", "1 9 1", "1 1 1"));
        suite.edge("a valley in the middle", island("9 9 9", "9 1 9", "9 9 9"));
        suite.edge("a valley with an outlet at the top", island("9 1 9", "9 1 9", "9 9 9"));
        suite.edge("a valley with an outlet at the bottom", island("9 9 9", "9 1 9", "9 1 9"));
        suite.edge("a valley with an outlet on the left", island("9 9 9", "1 1 9", "9 9 9"));
        suite.edge("a valley with an outlet on the right", island("9 9 9", "9 1 1", "9 9 9"));
        suite.edge("only a diagonal leads out", island("9 9 9 9", "9 5 9 9", "9 9 4 3", "9 9 9 9"));
        suite.edge("a slope to the Pacific", island("1 2 3", "2 3 4", "3 4 5"));
        suite.edge("a slope to the Atlantic", island("5 4 3", "4 3 2", "3 2 1"));
        suite.edge(
                "a ridge between the oceans", island("1 2 9 2", "2 9 2 1", "9 2 1 1", "2 1 1 0"));
        suite.edge(
                "a river winds around a wall",
                island("9 9 9 9 9", "5 5 5 5 9", "9 9 9 4 9", "2 3 3 3 9", "9 9 9 9 9"));
        suite.edge("a plateau in the middle", island("1 1 1 1", "1 6 6 1", "1 6 6 1", "1 1 1 1"));
        suite.edge(
                "a plateau with one way down", island("9 9 9 9", "9 6 6 9", "9 6 6 5", "9 9 9 9"));
        suite.edge("more columns than rows", island("1 5 2 4 3", "4 2 5 1 3"));
        suite.edge("more rows than columns", island("1 5", "2 4", "3 3", "4 2", "5 1"));
        suite.edge("the lowest and the highest cells", island("0 100000", "100000 0", "0 0"));
        suite.edge(
                "a pit between heights around 65,536",
                island("65536 65536 65536", "65536 65535 65536", "65536 65536 65536"));
        suite.edge("flat ground at the largest height", island("100000 100000", "100000 100000"));
        suite.random(
                "few heights",
                50,
                r -> input((Object) any(r, r.between(1, 6), r.between(1, 6), 3)));
        suite.random(
                "many heights",
                25,
                r -> input((Object) any(r, r.between(3, 9), r.between(3, 9), 50)));
        suite.random(
                "larger islands",
                20,
                r -> input((Object) any(r, r.between(12, 14), r.between(12, 14), 3)));
        suite.random(
                "any heights",
                20,
                r -> input((Object) any(r, r.between(3, 9), r.between(3, 9), HEIGHT_MAX)));
        suite.scale("flat", sides(), (r, n) -> input((Object) any(r, side(n), side(n), 0)));
        suite.scale("a hill", sides(), (r, n) -> input((Object) hill(side(n))));
        suite.extreme("a winding valley between the oceans", valley(13));
        suite.extreme("a pit at the end of a very long row", pit());
        suite.extreme("a very long winding valley", valley(101));
        suite.extreme("a very tall island", input((Object) any(Rand.seeded(1), SIDE_MAX, 4, 9)));
    }

    /// Each row as text, with spaces between the heights.
    private static Input island(String... rows) {
        int[][] heights = new int[rows.length][];
        for (int row = 0; row < rows.length; row++) {
            String[] cells = rows[row].split(" ");
            heights[row] = new int[cells.length];
            for (int column = 0; column < cells.length; column++) {
                heights[row][column] = Integer.parseInt(cells[column]);
            }
        }
        return input((Object) heights);
    }

    /// Numbers of cells that make squares.
    private static int[] sides() {
        return ints(20 * 20, 28 * 28, 40 * 40, 56 * 56, 80 * 80, 200 * 200);
    }

    private static int side(int cells) {
        return (int) Math.round(Math.sqrt(cells));
    }

    private static int[][] any(Rand r, int rows, int columns, int heightMax) {
        int[][] heights = new int[rows][];
        for (int row = 0; row < rows; row++) {
            heights[row] = r.ints(columns, 0, heightMax);
        }
        return heights;
    }

    /// Rises toward the middle. It has no bumps, because on those, a common search that marks cells
    /// late fills its queue with copies.
    private static int[][] hill(int side) {
        int[][] heights = new int[side][side];
        for (int row = 0; row < side; row++) {
            for (int column = 0; column < side; column++) {
                int toRow = Math.min(row, side - 1 - row);
                int toColumn = Math.min(column, side - 1 - column);
                heights[row][column] = Math.min(toRow, toColumn);
            }
        }
        return heights;
    }

    private static Input valley(int side) {
        int[][] heights = new int[side][side];
        for (int row = 0; row < side; row++) {
            Arrays.fill(heights[row], 9);
            if (row % 2 == 1) {
                Arrays.fill(heights[row], 1, side - 1, 1);
            } else {
                heights[row][row % 4 == 0 ? 1 : side - 2] = 1;
            }
        }
        return input((Object) heights);
    }

    private static Input pit() {
        int[][] heights = new int[3][SIDE_MAX];
        for (int[] row : heights) {
            Arrays.fill(row, 1);
        }
        heights[1][SIDE_MAX - 1] = 0;
        return input((Object) heights);
    }

    static void valid(int[][] heights) {
        require(
                heights.length >= 1 && heights.length <= SIDE_MAX,
                "heights has 1 to 200 rows, not " + heights.length);
        int columns = heights[0].length;
        require(columns >= 1 && columns <= SIDE_MAX, "each row has 1 to 200 cells, not " + columns);
        for (int[] row : heights) {
            require(row.length == columns, "all rows have the same length");
            requireAll(row, 0, HEIGHT_MAX, "heights");
        }
    }
}
