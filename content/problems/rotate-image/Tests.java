import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIDE_MAX = 400;
    private static final int PIXEL_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one pixel", given(ints(7)));
        suite.edge("two rows", numbered(2));
        suite.edge("three rows, with a center", numbered(3));
        suite.edge("four rows", numbered(4));
        suite.edge("five rows", numbered(5));
        suite.edge("all pixels are equal", given(ints(4, 4), ints(4, 4)));
        suite.edge("only one corner is set", given(ints(9, 0, 0), ints(0, 0, 0), ints(0, 0, 0)));
        suite.edge("only one side is set", given(ints(0, 0, 0), ints(0, 0, 5), ints(0, 0, 0)));
        suite.edge(
                "rows and columns are the same",
                given(ints(1, 2, 3), ints(2, 5, 6), ints(3, 6, 9)));
        suite.edge("equal rows", given(ints(1, 2, 3), ints(1, 2, 3), ints(1, 2, 3)));
        suite.edge("negative pixels", given(ints(-1, 2), ints(3, -4)));
        suite.edge(
                "the largest and smallest pixels",
                given(ints(PIXEL_MAX, -PIXEL_MAX), ints(0, PIXEL_MAX)));
        suite.random("small images", 30, r -> image(r, r.between(1, 6)));
        suite.random("larger images", 10, r -> image(r, r.between(7, 15)));
        suite.random("almost all pixels are equal", 30, Tests::almostPlain);
        suite.scale(
                "square images",
                including(400, ints(50 * 50, 71 * 71, 100 * 100, 141 * 141, 200 * 200, 400 * 400)),
                (r, n) -> image(r, (int) Math.round(Math.sqrt(n))));
    }

    /// The whole input is one argument.
    private static Input given(int[]... matrix) {
        return input((Object) matrix);
    }

    /// The pixels are 1, 2, 3, … from left to right and top to bottom.
    private static Input numbered(int side) {
        int[][] matrix = new int[side][side];
        for (int i = 0; i < side * side; i++) {
            matrix[i / side][i % side] = i + 1;
        }
        return given(matrix);
    }

    private static Input image(Rand r, int side) {
        int[][] matrix = new int[side][];
        for (int row = 0; row < side; row++) {
            matrix[row] = r.ints(side, -PIXEL_MAX, PIXEL_MAX);
        }
        return given(matrix);
    }

    private static Input almostPlain(Rand r) {
        int side = r.between(4, 12);
        int[][] matrix = new int[side][side];
        int background = r.pick(-PIXEL_MAX, -1, 0, PIXEL_MAX);
        for (int[] row : matrix) {
            Arrays.fill(row, background);
        }
        for (int i = r.between(1, 3); i > 0; i--) {
            matrix[r.between(0, side - 1)][r.between(0, side - 1)] = r.pick(-PIXEL_MAX, 1, 999);
        }
        return given(matrix);
    }

    static void valid(int[][] matrix) {
        require(
                matrix.length >= 1 && matrix.length <= SIDE_MAX,
                "matrix has 1 to 400 rows, not " + matrix.length);
        for (int[] row : matrix) {
            require(
                    row.length == matrix.length,
                    "matrix is square, so each row has "
                            + matrix.length
                            + " pixels, not "
                            + row.length);
            requireAll(row, -PIXEL_MAX, PIXEL_MAX, "matrix");
        }
    }

    static void known(int[][] matrix) {
        require(matrix.length <= 20, "What if the matrix has 400 rows and 400 columns?");
    }
}
