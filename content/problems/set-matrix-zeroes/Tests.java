import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 200_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one element, 0", given(ints(0)));
        suite.edge("one element, not 0", given(ints(5)));
        suite.edge("no zeros", given(ints(1, 2, 3), ints(4, 5, 6)));
        suite.edge("only zeros", given(ints(0, 0, 0), ints(0, 0, 0)));
        suite.edge("one row without zeros", given(ints(3, 1, 2)));
        suite.edge("one row with a zero", given(ints(3, 0, 2)));
        suite.edge("one column without zeros", given(ints(3), ints(1), ints(2)));
        suite.edge("one column with a zero", given(ints(3), ints(0), ints(2)));
        suite.edge(
                "a zero in the top left corner",
                given(ints(0, 1, 2), ints(3, 4, 5), ints(6, 7, 8)));
        suite.edge(
                "a zero in the top right corner",
                given(ints(1, 2, 0), ints(3, 4, 5), ints(6, 7, 8)));
        suite.edge(
                "a zero in the bottom left corner",
                given(ints(1, 2, 3), ints(4, 5, 6), ints(0, 7, 8)));
        suite.edge(
                "a zero in the bottom right corner",
                given(ints(1, 2, 3), ints(4, 5, 6), ints(7, 8, 0)));
        suite.edge("a zero in the center", given(ints(1, 2, 3), ints(4, 0, 5), ints(6, 7, 8)));
        suite.edge(
                "a zero in the first row, but not in the first column",
                given(ints(1, 0, 2), ints(3, 4, 5), ints(6, 7, 8)));
        suite.edge(
                "a zero in the first column, but not in the first row",
                given(ints(1, 2, 3), ints(0, 4, 5), ints(6, 7, 8)));
        suite.edge(
                "zeros in the first row and the first column, but not in the corner",
                given(ints(1, 0, 2, 3), ints(0, 4, 5, 6), ints(7, 8, 9, 1)));
        suite.edge(
                "two zeros in the same row",
                given(ints(1, 2, 3, 4), ints(5, 0, 6, 0), ints(7, 8, 9, 1)));
        suite.edge(
                "two zeros in the same column",
                given(ints(1, 2), ints(3, 0), ints(4, 5), ints(6, 0)));
        suite.edge("two rows and two columns", given(ints(1, 0), ints(2, 3)));
        suite.edge(
                "values that look like markers",
                given(
                        ints(Integer.MIN_VALUE, Integer.MAX_VALUE, -1),
                        ints(Integer.MIN_VALUE, 5, -1),
                        ints(3, Integer.MAX_VALUE, 0)));
        suite.edge(
                "products that are 0 in 64 bits",
                given(ints(1 << 30, 1 << 30, 16), ints(1 << 30, 1 << 30, 16), ints(16, 16, -32)));
        suite.edge("round numbers and those near the limits stay", markers());
        suite.random("small matrices", 60, r -> matrix(r, r.between(1, 5), r.between(1, 5), 0.12));
        suite.random(
                "larger matrices", 20, r -> matrix(r, r.between(5, 12), r.between(5, 12), 0.02));
        suite.scale(
                "two long rows without zeros",
                including(400, sizesUpTo(COUNT_MAX)),
                (r, n) -> matrix(r, 2, n / 2, 0));
        suite.scale(
                "a hundred rows with a few zeros",
                including(20_000, ints(3_200, 6_400, 12_800, 25_600, 51_200, COUNT_MAX)),
                (r, n) -> matrix(r, 100, n / 100, 20.0 / n));
        suite.extreme("two long columns, one with many zeros", tall(70_000));
        suite.extreme("two long rows, one with many zeros", wide(70_000));
        suite.extreme("small numbers and memorable ones stay", memorable());
        suite.extreme("200 rows and 200 columns", matrix(Rand.seeded(1), 200, 200, 0.001));
        suite.extreme("two columns of 200, one with many zeros", tall(200));
        suite.extreme("two rows of 200, one with many zeros", wide(200));
    }

    /// The whole input is one argument.
    private static Input given(int[]... matrix) {
        return input((Object) matrix);
    }

    /// @param zeros the probability that an element is 0
    private static Input matrix(Rand r, int rows, int columns, double zeros) {
        int[][] matrix = new int[rows][columns];
        for (int[] row : matrix) {
            for (int column = 0; column < columns; column++) {
                row[column] = r.chance(zeros) ? 0 : r.pick(-1, 1) * r.between(1, 99);
            }
        }
        return given(matrix);
    }

    private static Input tall(int rows) {
        int[][] matrix = new int[rows][];
        Arrays.setAll(matrix, row -> ints(row % 3 / 2, 1));
        return given(matrix);
    }

    /// Values that a solution might use to mark elements, in a row without zeros.
    private static Input markers() {
        var values = IntStream.builder();
        for (int step = -2; step <= 2; step++) {
            for (long power = 10; power <= 1_000_000_000; power *= 10) {
                values.add((int) power + step).add((int) -power + step);
            }
            values.add(Integer.MAX_VALUE + step).add((1 << 30) + step).add(-(1 << 30) + step);
        }
        int[] first = values.add(Integer.MIN_VALUE + 2).add(1_000_000_007).add(1).build().toArray();
        int[] second = first.clone();
        second[second.length - 1] = 0;
        return given(first, second);
    }

    private static Input wide(int columns) {
        int[][] matrix = new int[2][columns];
        Arrays.fill(matrix[0], 1);
        Arrays.setAll(matrix[1], column -> column % 3 / 2);
        return given(matrix);
    }

    /// More possible markers, in rows of 50. Only an extra row and column contain a zero.
    private static Input memorable() {
        var values = IntStream.builder();
        IntStream.rangeClosed(1, 1_100).forEach(values);
        IntStream.range(0, 128).forEach(i -> values.add(Integer.MAX_VALUE - i));
        IntStream.rangeClosed(11, 30).forEach(i -> values.add(1 << i).add((1 << i) - 1));
        for (int power = 1_000; power <= 100_000_000; power *= 10) {
            for (int digit = 1; digit <= 9; digit++) {
                values.add(digit * power).add(10 * power / 9 * digit).add(10 * power + digit);
            }
            for (int digits : ints(123_456_789, 987_654_321, 696_969_696, 214_748_364)) {
                values.add(digits / (100_000_000 / power));
            }
        }
        values.add(998_244_353).add(0x3f3f3f3f).add(2_000_000_000).add(1_234_567_890);
        int[] all = values.build().flatMap(value -> IntStream.of(value, -value)).toArray();
        int[][] matrix = new int[all.length / 50 + 2][51];
        for (int row = 0; row < matrix.length; row++) {
            int start = 50 * row;
            Arrays.setAll(matrix[row], column -> all[(start + column) % all.length]);
        }
        matrix[matrix.length - 1][50] = 0;
        return given(matrix);
    }

    static void valid(int[][] matrix) {
        require(matrix.length >= 1 && matrix[0].length >= 1, "matrix has at least one element");
        int columns = matrix[0].length;
        long count = (long) matrix.length * columns;
        require(count <= COUNT_MAX, "matrix has 1 to 200,000 elements, not " + count);
        for (int[] row : matrix) {
            require(
                    row.length == columns,
                    "all rows have the same length, not " + columns + " and " + row.length);
        }
    }

    static void known(int[][] matrix) {
        require(
                matrix.length <= 200 && matrix[0].length <= 200,
                "What if the matrix has 200,000 elements, in any shape?");
    }
}
