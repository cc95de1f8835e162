import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int VALUES_MAX = 200_000;
    private static final int LEAST = Integer.MIN_VALUE;
    private static final int GREATEST = Integer.MAX_VALUE;

    @Override
    public void define(Suite suite) {
        suite.edge("one value, found", rows(ints(5)), 5);
        suite.edge("one value, the target is smaller", rows(ints(5)), 4);
        suite.edge("one value, the target is larger", rows(ints(5)), 6);
        suite.edge("one row, the first value", rows(ints(1, 3, 5)), 1);
        suite.edge("one row, the last value", rows(ints(1, 3, 5)), 5);
        suite.edge("one row, a gap", rows(ints(1, 3, 5)), 4);
        suite.edge("one column, the first value", rows(ints(1), ints(3), ints(5)), 1);
        suite.edge("one column, the last value", rows(ints(1), ints(3), ints(5)), 5);
        suite.edge("one column, a gap", rows(ints(1), ints(3), ints(5)), 2);
        suite.edge("the first value of the second row", rows(ints(1, 3), ints(5, 7)), 5);
        suite.edge("the last value of the first row", rows(ints(1, 3), ints(5, 7)), 3);
        suite.edge("between two rows", rows(ints(1, 3), ints(5, 7)), 4);
        suite.edge("below all values", rows(ints(1, 3), ints(5, 7)), 0);
        suite.edge("above all values", rows(ints(1, 3), ints(5, 7)), 8);
        suite.edge("more columns than rows", rows(ints(1, 2, 3, 4, 5), ints(6, 7, 8, 9, 10)), 9);
        suite.edge(
                "more rows than columns",
                rows(ints(1, 2), ints(3, 4), ints(5, 6), ints(7, 8), ints(9, 10)),
                8);
        suite.edge("equal values in a row", rows(ints(4, 4, 4), ints(6, 6, 9)), 6);
        suite.edge("equal values, and the target is missing", rows(ints(4, 4), ints(6, 6)), 5);
        suite.edge("negative values and zero", rows(ints(-9, -4), ints(-1, 0)), -4);
        suite.edge("the target is zero and missing", rows(ints(-9, -4), ints(-1, 1)), 0);
        suite.edge("the smallest number", rows(ints(LEAST, 0), ints(1, GREATEST)), LEAST);
        suite.edge("the largest number", rows(ints(LEAST, 0), ints(1, GREATEST)), GREATEST);
        suite.edge(
                "differences don't fit into 32 bits",
                rows(ints(-2_000_000_000, -1_500_000_000), ints(1_500_000_000, 2_000_000_000)),
                2_000_000_000);
        suite.edge(
                "differences don't fit into 32 bits, and the target is negative",
                rows(ints(-2_000_000_000, -1_500_000_000), ints(1_500_000_000, 2_000_000_000)),
                -2_000_000_000);
        suite.edge("the target is next to a huge value", rows(ints(2_000_000_000)), 2_000_000_001);
        suite.random("small", 60, r -> matrix(r, r.between(1, 4), r.between(1, 4), 15));
        suite.random("larger", 25, r -> matrix(r, r.between(3, 12), r.between(3, 12), 150));
        suite.random(
                "large numbers", 10, r -> matrix(r, r.between(1, 6), r.between(1, 6), GREATEST));
        suite.random("long rows with repeated values", 30, Tests::repeated);
        suite.random("close values and two outliers", 30, Tests::outliers);
        suite.scale("one row", doubling(12_500, 5), (r, n) -> large(r, 1, n));
        suite.scale("one column", doubling(12_500, 5), (r, n) -> large(r, n, 1));
        suite.extreme("a hundred columns", large(Rand.seeded(1), VALUES_MAX / 100, 100));
        suite.extreme("near the end of one long row", counting(1, 100_003), 100_001);
        suite.extreme("near the end of one long column", counting(70_000, 1), 69_998);
        suite.scale(
                "small values",
                ints(1_200, 2_500, 5_000, 10_000),
                (r, n) -> matrix(r, n / 100, 100, 10_000));
        suite.extreme("near the end of one row of 100", counting(1, 100), 98);
        suite.extreme("near the end of one column of 100", counting(100, 1), 98);
    }

    /// Contains the target about half of the time.
    private static Input matrix(Rand r, int rows, int columns, int bound) {
        int[] sorted = r.sortedDistinctInts(rows * columns, -bound, bound);
        int target = r.chance(0.5) ? r.pick(sorted) : r.between(-bound, bound);
        return input(folded(sorted, rows, columns), target);
    }

    /// The target is missing, and far from both ends.
    private static Input large(Rand r, int rows, int columns) {
        int[] sorted = r.sortedDistinctInts(rows * columns, -VALUES_MAX * 5, VALUES_MAX * 5);
        int[] even = IntStream.of(sorted).map(value -> 2 * value).toArray();
        return input(folded(even, rows, columns), even[3 * even.length / 5] + 1);
    }

    private static int[][] folded(int[] sorted, int rows, int columns) {
        int[][] matrix = new int[rows][columns];
        for (int i = 0; i < sorted.length; i++) {
            matrix[i / columns][i % columns] = sorted[i];
        }
        return matrix;
    }

    private static Input repeated(Rand r) {
        int[][] matrix = new int[r.between(1, 4)][];
        int columns = r.between(8, 40);
        for (int row = 0; row < matrix.length; row++) {
            matrix[row] = r.sortedInts(columns, 10 * row, 10 * row + r.pick(0, 3, 9));
        }
        return input(matrix, r.pick(matrix[r.between(0, matrix.length - 1)]) + r.pick(0, 0, 1));
    }

    private static Input outliers(Rand r) {
        int rows = r.between(2, 20);
        int columns = r.between(2, 12);
        int low = r.pick(LEAST + 1, 0, GREATEST - 500);
        int[] sorted = r.sortedDistinctInts(rows * columns, low, low + 2 * rows * columns);
        int target = r.pick(sorted) + r.between(0, 1);
        sorted[0] = LEAST;
        sorted[sorted.length - 1] = GREATEST;
        return input(folded(sorted, rows, columns), target);
    }

    private static int[][] counting(int rows, int columns) {
        return folded(IntStream.range(0, rows * columns).toArray(), rows, columns);
    }

    static void valid(int[][] matrix, int target) {
        require(matrix.length >= 1, "matrix has at least one row");
        int columns = matrix[0].length;
        require(columns >= 1, "each row has at least one value");
        require(
                (long) matrix.length * columns <= VALUES_MAX,
                "matrix has at most 200,000 values, not " + (long) matrix.length * columns);
        for (int row = 0; row < matrix.length; row++) {
            require(matrix[row].length == columns, "all rows have the same length");
            for (int column = 1; column < columns; column++) {
                require(
                        matrix[row][column - 1] <= matrix[row][column],
                        "each row is in ascending order, but row " + row + " isn't");
            }
            require(
                    row == 0 || matrix[row - 1][columns - 1] < matrix[row][0],
                    "each row starts with a larger value than the last one of the row before, but row "
                            + row
                            + " doesn't");
        }
    }

    static void known(int[][] matrix, int target) {
        require(
                matrix.length <= 100 && matrix[0].length <= 100,
                "Linear time is too slow for many searches in 200,000 values."
                        + " Can you do it in O(log n)?");
        require(
                allBetween(matrix, -10_000, 10_000) && allBetween(ints(target), -10_000, 10_000),
                "What if the values can be any 32-bit integer?");
    }
}
