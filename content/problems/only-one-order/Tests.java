import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single job", 1, rows());
        suite.edge("two jobs without dependencies", 2, rows());
        suite.edge("one dependency", 2, rows(ints(0, 1)));
        suite.edge("a chain", 4, rows(ints(1, 0), ints(2, 1), ints(3, 2)));
        suite.edge("a choice at the start", 3, rows(ints(2, 0), ints(2, 1)));
        suite.edge("a choice at the end", 4, rows(ints(1, 0), ints(2, 1), ints(3, 1)));
        suite.edge("job 0 has no dependencies", 3, rows(ints(2, 1)));
        suite.edge("two separate chains", 4, rows(ints(1, 0), ints(3, 2)));
        suite.edge(
                "a chain with a shortcut", 4, rows(ints(3, 0), ints(1, 0), ints(2, 1), ints(3, 2)));
        suite.random("any dependencies", 30, r -> input(5, r.acyclicEdges(5, r.between(3, 10))));
        suite.random("few jobs", 50, r -> nearlyForced(r, r.between(2, 8)));
        suite.random("more jobs", 40, r -> nearlyForced(r, r.between(12, 40)));
        suite.extreme("many paths between the jobs", 100, ladder(100));
        suite.extreme("a choice after 5,000 jobs", 5_002, forked(5_002));
        suite.scale(
                "one long chain",
                sizesUpTo(2 * SIZE_MAX),
                (r, size) -> input(size / 2, chain(r, r.permutation(size / 2))));
    }

    /// A chain with shortcuts. In half of the inputs, two neighbors can swap places.
    private static Input nearlyForced(Rand r, int n) {
        int gap = r.chance(0.5) ? r.between(1, n - 1) : -1;
        var pairs = new ArrayList<int[]>();
        for (int job = 1; job < n; job++) {
            for (int required = Math.max(0, job - 3); required < job; required++) {
                if (required == job - 1 ? job != gap : r.chance(0.5)) {
                    pairs.add(ints(job, required));
                }
            }
        }
        return input(n, r.renamed(pairs.toArray(int[][]::new), n));
    }

    /// A chain in which the last two jobs require the same one.
    private static int[][] forked(int n) {
        int[][] pairs = new int[n - 1][];
        Arrays.setAll(pairs, i -> ints(i + 1, Math.min(i, n - 3)));
        return pairs;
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

    static void valid(int n, int[][] dependencies) {
        require(n >= 1 && n <= SIZE_MAX, "n is between 1 and 100,000, not " + n);
        require(dependencies.length <= SIZE_MAX, "dependencies has at most 100,000 pairs");
        var seen = new HashSet<List<Integer>>();
        for (int[] pair : dependencies) {
            require(pair.length == 2, "each entry of dependencies is a pair");
            requireAll(pair, 0, n - 1, "dependencies");
            require(pair[0] != pair[1], "the two numbers of a pair are different");
            require(seen.add(List.of(pair[0], pair[1])), "no pair is listed twice");
        }
        require(isAcyclic(n, dependencies), "the dependencies have no cycle");
    }

    private static boolean isAcyclic(int n, int[][] dependencies) {
        var unlocks = new ArrayList<List<Integer>>();
        for (int job = 0; job < n; job++) {
            unlocks.add(new ArrayList<>());
        }
        int[] indegree = new int[n];
        for (int[] pair : dependencies) {
            unlocks.get(pair[1]).add(pair[0]);
            indegree[pair[0]]++;
        }
        var order = new ArrayList<Integer>();
        IntStream.range(0, n).filter(job -> indegree[job] == 0).forEach(order::add);
        for (int i = 0; i < order.size(); i++) {
            for (int later : unlocks.get(order.get(i))) {
                if (--indegree[later] == 0) {
                    order.add(later);
                }
            }
        }
        return order.size() == n;
    }
}
