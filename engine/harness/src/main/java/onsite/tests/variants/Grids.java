package onsite.tests.variants;

import java.util.Arrays;
import java.util.List;

/// Variants of a numeric grid input that reuse its values.
final class Grids {
    private interface Cell {
        /// @return the cell's percentile among all cells, from 0 to 1
        double rank(int row, int column, int rows, int columns);
    }

    private Grids() {}

    static List<Variant<long[][]>> all() {
        return List.of(
                shape("a winding corridor", (r, c, h, w) -> corridor(r, c, w) ? 1 : 0),
                shape("a winding wall", (r, c, h, w) -> corridor(r, c, w) ? 0 : 1),
                shape("values rise toward the middle", Grids::border),
                shape("values fall toward the middle", (r, c, h, w) -> 1 - border(r, c, h, w)),
                shape("all cells are equal", (r, c, h, w) -> 1),
                shape("a checkerboard", (r, c, h, w) -> (r + c) % 2),
                shape("values rise from row to row", (r, c, h, w) -> ((double) r * w + c) / ((double) h * w - 1)),
                shape(
                        "values rise along a winding path",
                        (r, c, h, w) -> ((double) r * w + (r % 2 == 0 ? c : w - 1 - c)) / ((double) h * w - 1)),
                shape("all cells are alike", (r, c, h, w) -> 0));
    }

    private static boolean corridor(int row, int column, int columns) {
        return row % 2 == 0 || column == (row % 4 == 1 ? columns - 1 : 0);
    }

    private static double border(int row, int column, int rows, int columns) {
        int distance = Math.min(Math.min(row, rows - 1 - row), Math.min(column, columns - 1 - column));
        return 2.0 * distance / Math.max(2, Math.min(rows, columns));
    }

    private static Variant<long[][]> shape(String name, Cell cell) {
        return new Variant<>(name, grid -> shaped(grid, cell));
    }

    private static long[][] shaped(long[][] grid, Cell cell) {
        int rows = grid.length;
        int columns = rows == 0 ? 0 : grid[0].length;
        if (rows < 2 || columns < 2) {
            throw new Variant.Misfit("a single row has no shape");
        }
        long[] values = Arrays.stream(grid)
                .flatMapToLong(Arrays::stream)
                .distinct()
                .sorted()
                .toArray();
        long[][] shaped = new long[rows][columns];
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                double rank = Math.min(1, cell.rank(row, column, rows, columns));
                shaped[row][column] = values[(int) Math.round(rank * (values.length - 1))];
            }
        }
        return shaped;
    }
}
