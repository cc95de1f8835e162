import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIDE_MAX = 400;

    @Override
    public void define(Suite suite) {
        edge(suite, "a single charger", "C");
        edge(suite, "a single empty cell", ".");
        edge(suite, "no charger", "..", "..");
        edge(suite, "one row", "...C.C");
        edge(suite, "one column", ".", ".", "C", "C");
        edge(suite, "a shelf blocks the only row", ".#C");
        edge(suite, "a shelf blocks the only column", ".", "#", "C");
        edge(suite, "the nearest charger is below", "...C", "C...");
        edge(suite, "the nearest charger is to the right", ".C", "..", "..", "C.");
        edge(suite, "the path leads up", ".#C", ".#.", "...");
        edge(suite, "the path leads left", "...", "##.", "C..");
        edge(suite, "a short path and a detour", "...", ".#.", "...", ".##", "..C");
        edge(suite, "a spiral", ".....", "####.", "..C#.", ".###.", ".....");
        suite.random("small grids", 60, r -> any(r, r.between(1, 5), r.between(1, 5), 2));
        suite.random("larger grids", 60, r -> any(r, r.between(6, 14), r.between(6, 14), 3));
        int[] squares = ints(50 * 50, 70 * 70, 100 * 100, 140 * 140, 200 * 200, 400 * 400);
        suite.scale("a winding aisle", squares, (r, n) -> warehouse(n, true));
        suite.extreme("no shelves", warehouse(150 * 150, false));
    }

    private static void edge(Suite suite, String name, String... grid) {
        suite.edge(name, input((Object) grid));
    }

    private static Input any(Rand r, int rows, int cols, int chargersMax) {
        char[][] cells = new char[rows][];
        Arrays.setAll(cells, row -> r.word(cols, "...#").toCharArray());
        cells[0][0] = '.';
        for (int left = r.between(1, chargersMax); left > 0; left--) {
            cells[r.between(0, rows - 1)][r.between(0, cols - 1)] = 'C';
        }
        return grid(cells);
    }

    /// A square with a charger near the bottom. With shelves, every other row has just one gap.
    private static Input warehouse(int size, boolean shelves) {
        int side = Math.max(2, (int) Math.round(Math.sqrt(size)));
        char[][] cells = new char[side][side];
        for (int row = 0; row < side; row++) {
            Arrays.fill(cells[row], shelves && row % 2 == 1 ? '#' : '.');
            cells[row][row % 4 == 1 ? side - 1 : 0] = '.';
        }
        cells[side - 2][side / 2] = 'C';
        return grid(cells);
    }

    private static Input grid(char[][] cells) {
        return input((Object) Arrays.stream(cells).map(String::new).toArray(String[]::new));
    }

    static void valid(String[] grid) {
        require(
                grid.length >= 1 && grid.length <= SIDE_MAX,
                "grid has 1 to 400 rows, not " + grid.length);
        int cols = grid[0].length();
        require(cols >= 1 && cols <= SIDE_MAX, "grid has 1 to 400 columns, not " + cols);
        for (String row : grid) {
            require(row.length() == cols, "all rows have the same length");
            require(row.matches("[.C#]*"), "every cell is ., C, or #");
        }
        require(grid[0].charAt(0) != '#', "the top left cell isn't a shelf");
    }
}
