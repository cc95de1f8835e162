import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single package", 1, rows(), ints());
        suite.edge("a single pinned package", 1, rows(), ints(0));
        suite.edge("no dependencies", 3, rows(), ints(2));
        suite.edge("the user is pinned", 2, rows(ints(0, 1)), ints(0));
        suite.edge("the required package is pinned", 2, rows(ints(0, 1)), ints(1));
        suite.edge("everything is pinned", 2, rows(ints(0, 1)), ints(1, 0));
        suite.edge("a chain without pins", 4, rows(ints(1, 0), ints(2, 1), ints(3, 2)), ints());
        suite.edge("both users go away", 3, rows(ints(0, 2), ints(1, 2)), ints());
        suite.edge("one of two users stays", 3, rows(ints(0, 2), ints(1, 2)), ints(1));
        suite.edge(
                "a package requires a cycle", 3, rows(ints(0, 1), ints(1, 2), ints(2, 1)), ints());
        suite.edge(
                "a cycle requires a package", 3, rows(ints(1, 0), ints(1, 2), ints(2, 1)), ints());
        suite.random("few packages", 60, r -> any(r, r.between(2, 8)));
        suite.random("more packages", 40, r -> any(r, r.between(12, 40)));
        suite.random(
                "no cycles",
                20,
                r -> input(10, r.acyclicEdges(10, r.between(5, 20)), r.distinctInts(2, 0, 9)));
        suite.extreme("many paths between the packages", 100, ladder(100), ints(90));
        suite.scale("a long chain with a pinned end", sizesUpTo(2 * SIZE_MAX), Tests::path);
    }

    private static Input any(Rand r, int n) {
        int[] pinned = r.distinctInts(r.between(0, 1 + n / 6), 0, n - 1);
        return input(n, directed(r, n, r.between(n / 2, 3 * n / 2)), pinned);
    }

    private static Input path(Rand r, int size) {
        int n = size / 2;
        int[] order = r.permutation(n);
        return input(n, chain(r, order), Arrays.copyOfRange(order, n - n / 4, n));
    }

    /// The pairs of neighbors in `order`, shuffled.
    private static int[][] chain(Rand r, int[] order) {
        int[][] pairs = new int[order.length - 1][];
        Arrays.setAll(pairs, i -> ints(order[i], order[i + 1]));
        r.shuffle(pairs);
        return pairs;
    }

    /// Distinct pairs in random directions. Some are listed in both.
    private static int[][] directed(Rand r, int n, int count) {
        var pairs = new ArrayList<int[]>();
        for (int[] pair : r.edges(n, count)) {
            pairs.add(pair);
            if (r.chance(0.08)) {
                pairs.add(ints(pair[1], pair[0]));
            }
        }
        int[][] shuffled = pairs.toArray(int[][]::new);
        r.shuffle(shuffled);
        return shuffled;
    }

    /// Each number is paired with the next two, so the number of paths grows exponentially.
    private static int[][] ladder(int n) {
        int[][] pairs = new int[2 * n - 3][];
        Arrays.setAll(pairs, i -> ints(i / 2, i / 2 + 1 + i % 2));
        return pairs;
    }

    static void valid(int n, int[][] dependencies, int[] pinned) {
        require(n >= 1 && n <= SIZE_MAX, "n is between 1 and 100,000, not " + n);
        require(dependencies.length <= SIZE_MAX, "dependencies has at most 100,000 pairs");
        var seen = new HashSet<List<Integer>>();
        for (int[] pair : dependencies) {
            require(pair.length == 2, "each entry of dependencies is a pair");
            requireAll(pair, 0, n - 1, "dependencies");
            require(pair[0] != pair[1], "the two numbers of a pair are different");
            require(seen.add(List.of(pair[0], pair[1])), "no pair is listed twice");
        }
        requireAll(pinned, 0, n - 1, "pinned");
        require(
                Arrays.stream(pinned).distinct().count() == pinned.length,
                "the pinned packages are distinct");
    }
}
