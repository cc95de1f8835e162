import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 100_000;
    private static final int VALUE_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one element", numbered(1, 1));
        suite.edge("one row", numbered(1, 5));
        suite.edge("one column", numbered(5, 1));
        suite.edge("two rows and two columns", numbered(2, 2));
        suite.edge("two rows", numbered(2, 5));
        suite.edge("two columns", numbered(5, 2));
        suite.edge("the spiral ends in a single element", numbered(3, 3));
        suite.edge("the spiral ends in a row", numbered(3, 6));
        suite.edge("the spiral ends in a column", numbered(6, 3));
        suite.edge("the spiral ends in two rows", numbered(4, 6));
        suite.edge("the spiral ends in two columns", numbered(6, 4));
        suite.edge("four rows and four columns", numbered(4, 4));
        suite.edge("five rows and five columns", numbered(5, 5));
        suite.edge("all elements are equal", given(ints(4, 4, 4), ints(4, 4, 4)));
        suite.edge("elements repeat", given(ints(1, 2, 1), ints(2, 1, 2), ints(1, 2, 1)));
        suite.edge("negative numbers", given(ints(-1, 0, -2), ints(-100, 3, 100)));
        suite.edge("large numbers", given(ints(300, 101, -101), ints(-VALUE_MAX, 200, VALUE_MAX)));
        suite.edge("only zeros, in several rings", given(new int[7][6]));
        suite.random("small matrices", 40, r -> matrix(r, r.between(1, 6), r.between(1, 6)));
        suite.random("larger matrices", 10, r -> matrix(r, r.between(5, 15), r.between(5, 15)));
        suite.random(
                "long and narrow",
                20,
                r ->
                        r.chance(0.5)
                                ? matrix(r, 40, r.between(1, 7))
                                : matrix(r, r.between(1, 7), 40));
        suite.scale(
                "as many rows as columns",
                including(100, ints(40 * 40, 56 * 56, 79 * 79, 112 * 112, 158 * 158, 316 * 316)),
                (r, n) -> {
                    int side = (int) Math.round(Math.sqrt(n));
                    return matrix(r, side, side);
                });
        suite.scale(
                "two long rows",
                including(20, sizesUpTo(COUNT_MAX)),
                (r, n) -> matrix(r, 2, n / 2));
        suite.extreme("one very long column", digits(70_000, 1));
        suite.extreme("one very long row", digits(1, COUNT_MAX));
        suite.extreme("ten rows and ten columns", numbered(10, 10));
    }

    /// The whole input is one argument.
    private static Input given(int[]... matrix) {
        return input((Object) matrix);
    }

    /// The elements are 1, 2, 3, … from left to right and top to bottom.
    private static Input numbered(int rows, int columns) {
        int[][] matrix = new int[rows][columns];
        for (int i = 0; i < rows * columns; i++) {
            matrix[i / columns][i % columns] = i + 1;
        }
        return given(matrix);
    }

    private static Input matrix(Rand r, int rows, int columns) {
        int[][] matrix = new int[rows][];
        for (int row = 0; row < rows; row++) {
            matrix[row] = r.ints(columns, -100, 100);
        }
        return given(matrix);
    }

    private static Input digits(int rows, int columns) {
        Rand r = Rand.seeded(1);
        int[][] matrix = new int[rows][];
        Arrays.setAll(matrix, row -> r.ints(columns, 0, 9));
        return given(matrix);
    }

    static void valid(int[][] matrix) {
        require(matrix.length >= 1 && matrix[0].length >= 1, "matrix has at least one element");
        int columns = matrix[0].length;
        long count = (long) matrix.length * columns;
        require(count <= COUNT_MAX, "matrix has 1 to 100,000 elements, not " + count);
        for (int[] row : matrix) {
            require(
                    row.length == columns,
                    "all rows have the same length, not " + columns + " and " + row.length);
            requireAll(row, -VALUE_MAX, VALUE_MAX, "matrix");
        }
    }

    static void known(int[][] matrix) {
        require(
                matrix.length <= 10 && matrix[0].length <= 10,
                "What if the matrix has 100,000 elements?");
        for (int[] row : matrix) {
            require(
                    Arrays.stream(row).allMatch(value -> Math.abs(value) <= 100),
                    "What if you don't know the range of the values?");
        }
    }
}
