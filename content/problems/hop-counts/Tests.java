import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single router", 1, rows(), 0);
        suite.edge("no links", 3, rows(), 1);
        suite.edge("one link", 2, rows(ints(0, 1)), 0);
        suite.edge("a link that's listed the other way around", 2, rows(ints(0, 1)), 1);
        suite.edge("the source has no links", 3, rows(ints(0, 1)), 2);
        suite.edge("two separate networks", 4, rows(ints(0, 1), ints(2, 3)), 3);
        suite.edge("a triangle", 3, rows(ints(0, 1), ints(1, 2), ints(2, 0)), 0);
        suite.edge(
                "a ring",
                6,
                rows(ints(0, 1), ints(1, 2), ints(2, 3), ints(3, 4), ints(4, 5), ints(5, 0)),
                0);
        suite.edge("the farthest link comes first", 4, rows(ints(2, 3), ints(1, 2), ints(0, 1)), 0);
        suite.random("few routers", 60, r -> any(r, r.between(2, 8)));
        suite.random("more routers", 40, r -> any(r, r.between(12, 40)));
        suite.extreme("many paths to the same routers", 200, ladder(200), 199);
        suite.scale("one long chain", sizesUpTo(2 * SIZE_MAX), Tests::path);
    }

    private static Input any(Rand r, int n) {
        return input(n, r.edges(n, r.between(n / 2, 2 * n)), r.between(0, n - 1));
    }

    private static Input path(Rand r, int size) {
        int n = size / 2;
        int[] order = r.permutation(n);
        return input(n, chain(r, order), order[r.between(0, n / 10)]);
    }

    /// The pairs of neighbors in `order`, shuffled.
    private static int[][] chain(Rand r, int[] order) {
        int[][] pairs = new int[order.length - 1][];
        Arrays.setAll(pairs, i -> ints(order[i], order[i + 1]));
        r.shuffle(pairs);
        return pairs;
    }

    /// Each number is paired with the next two, so the number of paths grows exponentially.
    private static int[][] ladder(int n) {
        int[][] pairs = new int[2 * n - 3][];
        Arrays.setAll(pairs, i -> ints(i / 2, i / 2 + 1 + i % 2));
        return pairs;
    }

    static void valid(int n, int[][] links, int source) {
        require(n >= 1 && n <= SIZE_MAX, "n is between 1 and 100,000, not " + n);
        require(links.length <= SIZE_MAX, "links has at most 100,000 pairs");
        require(source >= 0 && source < n, "source is between 0 and n - 1, not " + source);
        var seen = new HashSet<List<Integer>>();
        for (int[] pair : links) {
            require(pair.length == 2, "each entry of links is a pair");
            requireAll(pair, 0, n - 1, "links");
            require(pair[0] != pair[1], "the two numbers of a pair are different");
            require(
                    seen.add(List.of(Math.min(pair[0], pair[1]), Math.max(pair[0], pair[1]))),
                    "no pair is listed twice");
        }
    }
}
