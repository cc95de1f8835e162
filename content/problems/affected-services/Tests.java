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
        suite.edge("a single service", 1, rows(), 0);
        suite.edge("no calls", 3, rows(), 2);
        suite.edge("the callee breaks", 2, rows(ints(0, 1)), 1);
        suite.edge("the caller breaks", 2, rows(ints(0, 1)), 0);
        suite.edge("two services call each other", 2, rows(ints(0, 1), ints(1, 0)), 0);
        suite.edge("many callers", 4, rows(ints(1, 0), ints(2, 0), ints(3, 0)), 0);
        suite.edge("a caller also calls a working service", 3, rows(ints(0, 1), ints(0, 2)), 1);
        suite.edge("a chain of calls", 4, rows(ints(0, 1), ints(1, 2), ints(2, 3)), 3);
        suite.edge(
                "a cycle among the callers",
                4,
                rows(ints(1, 0), ints(2, 1), ints(3, 2), ints(1, 3)),
                0);
        suite.edge("a cycle that keeps working", 3, rows(ints(0, 1), ints(1, 2), ints(2, 1)), 0);
        suite.random("few services", 60, r -> any(r, r.between(2, 8)));
        suite.random("more services", 40, r -> any(r, r.between(12, 40)));
        suite.extreme("many chains of calls to the same service", 100, ladder(100), 98);
        suite.scale("one long chain of calls", sizesUpTo(2 * SIZE_MAX), Tests::path);
    }

    private static Input any(Rand r, int n) {
        return input(n, directed(r, n, r.between(n / 2, 2 * n)), r.between(0, n - 1));
    }

    private static Input path(Rand r, int size) {
        int n = size / 2;
        int[] order = r.permutation(n);
        return input(n, chain(r, order), order[n - 1 - r.between(0, n / 10)]);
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

    static void valid(int n, int[][] calls, int broken) {
        require(n >= 1 && n <= SIZE_MAX, "n is between 1 and 100,000, not " + n);
        require(calls.length <= SIZE_MAX, "calls has at most 100,000 pairs");
        require(broken >= 0 && broken < n, "broken is between 0 and n - 1, not " + broken);
        var seen = new HashSet<List<Integer>>();
        for (int[] pair : calls) {
            require(pair.length == 2, "each entry of calls is a pair");
            requireAll(pair, 0, n - 1, "calls");
            require(pair[0] != pair[1], "the two numbers of a pair are different");
            require(seen.add(List.of(pair[0], pair[1])), "no pair is listed twice");
        }
    }
}
