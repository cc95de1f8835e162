import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 200_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single node", 1, rows(), 0, 0);
        suite.edge("no edges", 2, rows(), 0, 1);
        suite.edge("one edge", 2, rows(ints(0, 1)), 0, 1);
        suite.edge("an edge that's listed the other way around", 2, rows(ints(0, 1)), 1, 0);
        suite.edge("the source is the destination", 3, rows(ints(0, 1)), 1, 1);
        suite.edge("the source has no edges", 3, rows(ints(0, 1)), 2, 0);
        suite.edge("the destination has no edges", 3, rows(ints(0, 1)), 0, 2);
        suite.edge("a dead end comes first", 4, rows(ints(0, 1), ints(0, 2), ints(2, 3)), 0, 3);
        suite.edge("a dead end comes last", 4, rows(ints(0, 2), ints(0, 1), ints(2, 3)), 0, 3);
        suite.edge(
                "the last edge of the path comes first",
                4,
                rows(ints(2, 3), ints(1, 2), ints(0, 1)),
                0,
                3);
        suite.edge(
                "a cycle with no way out",
                5,
                rows(ints(0, 1), ints(1, 2), ints(2, 0), ints(3, 4)),
                0,
                4);
        suite.random("small graphs", 60, r -> any(r, r.between(2, 8)));
        suite.random("larger graphs", 40, r -> any(r, r.between(12, 40)));
        suite.extreme("many paths, and none to the destination", 101, ladder(100), 0, 100);
        suite.extreme(
                "the most nodes",
                SIZE_MAX,
                rows(ints(0, SIZE_MAX - 1), ints(SIZE_MAX - 1, 7)),
                7,
                0);
        suite.scale("one long path", sizesUpTo(SIZE_MAX), Tests::path);
    }

    private static Input any(Rand r, int n) {
        return input(n, r.edges(n, r.between(n / 3, n)), r.between(0, n - 1), r.between(0, n - 1));
    }

    private static Input path(Rand r, int size) {
        int n = size / 2;
        int[] order = r.permutation(n);
        return input(n, chain(r, order), order[0], order[n - 1]);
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

    static void valid(int n, int[][] edges, int source, int destination) {
        require(n >= 1 && n <= SIZE_MAX, "n is between 1 and 200,000, not " + n);
        require(edges.length <= SIZE_MAX, "edges has at most 200,000 pairs");
        require(source >= 0 && source < n, "source is between 0 and n - 1, not " + source);
        require(
                destination >= 0 && destination < n,
                "destination is between 0 and n - 1, not " + destination);
        var seen = new HashSet<List<Integer>>();
        for (int[] pair : edges) {
            require(pair.length == 2, "each entry of edges is a pair");
            requireAll(pair, 0, n - 1, "edges");
            require(pair[0] != pair[1], "the two numbers of a pair are different");
            require(
                    seen.add(List.of(Math.min(pair[0], pair[1]), Math.max(pair[0], pair[1]))),
                    "no pair is listed twice");
        }
    }
}
