import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIDE_MAX = 1_000;
    private static final int PIXELS_MAX = 250_000;
    private static final int COLORS = 65_536;

    @Override
    public void define(Suite suite) {
        suite.edge("a single pixel", rows(ints(0)), 0, 0, 1);
        suite.edge("a single pixel that has the new color", rows(ints(1)), 0, 0, 1);
        suite.edge("the new color is 0", rows(ints(1, 1), ints(2, 1)), 0, 0, 0);
        suite.edge("the old color is 0", rows(ints(0, 0), ints(2, 0)), 0, 1, 3);
        suite.edge("one row", rows(ints(1, 1, 2, 1, 1)), 0, 1, 5);
        suite.edge("one column", rows(ints(1), ints(1), ints(2), ints(1)), 3, 0, 5);
        suite.edge("only diagonal neighbors", rows(ints(1, 2), ints(2, 1)), 0, 0, 3);
        suite.edge("the whole image", rows(ints(4, 4, 4), ints(4, 4, 4)), 1, 1, 5);
        suite.edge(
                "the end of a row and the start of the next",
                rows(ints(2, 1), ints(1, 2)),
                0,
                1,
                9);
        suite.edge("the first and the last row", rows(ints(1, 1), ints(2, 2), ints(1, 1)), 0, 0, 9);
        suite.edge("the first and the last column", rows(ints(1, 2, 1), ints(1, 2, 1)), 0, 2, 9);
        suite.edge(
                "the new color is next to the area", rows(ints(1, 2, 2), ints(1, 1, 3)), 0, 0, 2);
        suite.edge(
                "a path around a wall", rows(ints(1, 2, 1), ints(1, 2, 1), ints(1, 1, 1)), 0, 0, 3);
        suite.edge(
                "a path that leads up and to the left",
                rows(ints(1, 1, 1), ints(1, 2, 1), ints(2, 2, 1)),
                2,
                2,
                3);
        suite.edge(
                "an area around a different color",
                rows(ints(1, 1, 1), ints(1, 0, 1), ints(1, 1, 1)),
                2,
                1,
                0);
        suite.edge("more columns than rows", rows(ints(1, 1, 1, 1), ints(2, 2, 2, 1)), 1, 3, 7);
        suite.edge(
                "more rows than columns",
                rows(ints(1, 2), ints(1, 2), ints(1, 1), ints(2, 1)),
                3,
                1,
                7);
        suite.edge("large numbers", rows(ints(COLORS - 1, COLORS - 1, 300)), 0, 0, 300);
        suite.edge("the extreme colors outside the area", rows(ints(1, 2, COLORS - 1, 0)), 0, 0, 3);
        suite.edge("the widest image", new int[2][SIDE_MAX], 0, 0, 1);
        suite.edge("the tallest image", new int[SIDE_MAX][2], 0, 0, 1);
        suite.edge(
                "colors with the same low bits",
                rows(ints(257, 1, 32_769), ints(1, 1, 4_097)),
                1,
                1,
                513);
        suite.extreme("an upright corridor, from its far end", upright(251 * 251), 250, 250, 2);
        suite.random("small images", 60, r -> any(r, r.between(1, 5), r.between(1, 5), 2));
        suite.random("larger images", 20, r -> any(r, r.between(6, 12), r.between(6, 12), 2));
        suite.random("more colors", 20, r -> any(r, r.between(2, 6), r.between(2, 6), 3));
        suite.random("ragged areas", 30, r -> ragged(r, r.between(12, 24), r.between(12, 24)));
        suite.scale(
                "a winding corridor",
                including(2_500, sizes()),
                (r, n) -> input(corridor(n), 0, 0, 2));
        suite.scale(
                "a single color", including(2_500, sizes()), (r, n) -> input(plain(n), 0, 0, 2));
        suite.extreme(
                "an upright corridor of 49 rows, from its far end", upright(49 * 49), 48, 48, 2);
    }

    /// Numbers of pixels that make squares.
    private static int[] sizes() {
        return ints(62 * 62, 88 * 88, 125 * 125, 177 * 177, 250 * 250, 400 * 400);
    }

    private static Input any(Rand r, int rows, int columns, int colors) {
        int[][] image = new int[rows][];
        Arrays.setAll(image, row -> r.ints(columns, 1, colors));
        return input(image, r.between(0, rows - 1), r.between(0, columns - 1), r.between(1, 4));
    }

    private static int[][] plain(int pixels) {
        int side = (int) Math.round(Math.sqrt(pixels));
        return new int[side][side];
    }

    /// Every other row is a wall with one gap, at the right and at the left end in turn.
    private static int[][] corridor(int pixels) {
        int[][] image = plain(pixels);
        for (int row = 1; row < image.length; row += 2) {
            Arrays.fill(image[row], 1);
            image[row][row % 4 == 1 ? image.length - 1 : 0] = 0;
        }
        return image;
    }

    private static int[][] upright(int pixels) {
        int[][] corridor = corridor(pixels);
        int[][] image = plain(pixels);
        for (int row = 0; row < image.length; row++) {
            for (int column = 0; column < image.length; column++) {
                image[row][column] = corridor[column][row];
            }
        }
        return image;
    }

    private static Input ragged(Rand r, int rows, int columns) {
        int[][] image = new int[rows][columns];
        for (int[] row : image) {
            Arrays.setAll(row, column -> r.chance(0.65) ? 1 : r.between(2, 3));
        }
        int sr = r.between(0, rows - 1);
        int sc = r.between(0, columns - 1);
        image[sr][sc] = 1;
        return input(image, sr, sc, r.pick(0, 2));
    }

    static void valid(int[][] image, int sr, int sc, int color) {
        int rows = image.length;
        require(rows >= 1 && rows <= SIDE_MAX, "image has 1 to 1,000 rows, not " + rows);
        int columns = image[0].length;
        require(
                columns >= 1 && columns <= SIDE_MAX,
                "image has 1 to 1,000 columns, not " + columns);
        require(
                rows * columns <= PIXELS_MAX,
                "image has at most 250,000 pixels, not " + rows * columns);
        for (int[] row : image) {
            require(row.length == columns, "all rows have the same length");
            requireAll(row, 0, COLORS - 1, "image");
        }
        require(sr >= 0 && sr < rows, "sr is a row of the image, not " + sr);
        require(sc >= 0 && sc < columns, "sc is a column of the image, not " + sc);
        require(color >= 0 && color < COLORS, "color is between 0 and 65,535, not " + color);
    }

    static void known(int[][] image, int sr, int sc, int color) {
        require(
                image.length <= 50 && image[0].length <= 50,
                "What if the image has 250,000 pixels?");
    }
}
