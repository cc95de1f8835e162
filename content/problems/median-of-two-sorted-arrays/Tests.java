import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("a single number", both(ints(), ints(7)));
        suite.edge("one number each", both(ints(1), ints(2)));
        suite.edge("one array is entirely smaller", both(ints(1, 2), ints(3, 4, 5, 6)));
        suite.edge("one array is entirely larger", both(ints(8, 9), ints(3, 4, 5)));
        suite.edge("equal numbers", both(ints(0, 0, 0), ints(0, 0, 0)));
        suite.edge(
                "the smallest and largest numbers",
                both(ints(-LIMIT, -LIMIT), ints(LIMIT - 1, LIMIT)));
        suite.edge("an average just below the limit", both(ints(LIMIT - 1), ints(LIMIT)));
        suite.edge("every pair of 40 arrays", everyPair(Rand.seeded(1), 40, 3));
        suite.random(
                "many duplicates",
                40,
                r ->
                        both(
                                r.sortedInts(r.between(0, 6), -3, 3),
                                r.sortedInts(r.between(1, 6), -3, 3)));
        suite.random(
                "few duplicates",
                40,
                r ->
                        both(
                                r.sortedInts(r.between(0, 12), -50, 50),
                                r.sortedInts(r.between(1, 12), -50, 50)));
        suite.random("every pair of a few arrays", 20, r -> everyPair(r, r.between(3, 6), 30));
        suite.scale(
                "two long arrays and many short ones",
                including(1_300, sizesUpTo(160_000)),
                Tests::uneven);
        suite.extreme("a long array of equal numbers and many tiny ones", plateau());
    }

    private static final int LIMIT = 1_000_000;

    private static Input both(int[] a, int[] b) {
        return input(rows(a, b), rows(ints(0, 1), ints(1, 0)));
    }

    /// Half of the pairs are all different, which defeats a cache. The others have two long arrays.
    /// The first array is short, or the added shapes would make all others as long as it is.
    private static Input uneven(Rand r, int n) {
        int[][] arrays = new int[3 + n / 8][];
        Arrays.setAll(
                arrays, i -> r.sortedInts(i == 1 ? n * 3 / 4 : i == 2 ? n / 4 : 1, -LIMIT, LIMIT));
        int[][] pairs = new int[n / 8 * 2][];
        Arrays.setAll(pairs, i -> i % 2 == 0 ? ints(1, 3 + i / 2) : ints(2, 1));
        return input(arrays, pairs);
    }

    /// The arrays cover different ranges, and the second is empty.
    private static Input everyPair(Rand r, int n, int longest) {
        int[][] arrays = new int[n][];
        for (int i = 0; i < n; i++) {
            int low = r.pick(-LIMIT, -50, 0, LIMIT - 100);
            int length = i == 1 ? 0 : r.between(1, longest);
            arrays[i] = r.sortedInts(length, low, low + r.pick(2, 100));
        }
        int[][] pairs =
                IntStream.range(0, n * n)
                        .filter(i -> i / n != i % n)
                        .mapToObj(i -> ints(i / n, i % n))
                        .toArray(int[][]::new);
        return input(arrays, pairs);
    }

    private static Input plateau() {
        int[][] arrays = new int[15_001][];
        Arrays.setAll(arrays, i -> i == 15_000 ? new int[140_000] : new int[i % 3]);
        int[][] pairs = new int[15_000][];
        Arrays.setAll(pairs, i -> i % 2 == 0 ? ints(i, 15_000) : ints(15_000, i));
        return input(arrays, pairs);
    }

    static void valid(int[][] arrays, int[][] pairs) {
        require(arrays.length >= 2 && arrays.length <= 50_000, "there are 2 to 50,000 arrays");
        require(
                Arrays.stream(arrays).mapToInt(array -> array.length).sum() <= 200_000,
                "there are at most 200,000 numbers");
        for (int[] array : arrays) {
            requireAll(array, -LIMIT, LIMIT, "arrays");
            require(
                    IntStream.range(1, array.length).allMatch(i -> array[i - 1] <= array[i]),
                    "each array is sorted");
        }
        require(pairs.length >= 1 && pairs.length <= 50_000, "there are 1 to 50,000 pairs");
        for (int[] pair : pairs) {
            require(pair.length == 2 && pair[0] != pair[1], "a pair has two different indices");
            requireAll(pair, 0, arrays.length - 1, "pairs");
            require(
                    arrays[pair[0]].length + arrays[pair[1]].length > 0,
                    "a pair has at least one number");
        }
    }

    static void known(int[][] arrays, int[][] pairs) {
        require(
                Arrays.stream(arrays).allMatch(array -> array.length <= 1_000),
                "What if an array has tens of thousands of numbers?");
    }
}
