import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one merge", 2, rows(ints(1, 0)));
        suite.edge("the same merge twice", 4, rows(ints(0, 1), ints(0, 1)));
        suite.edge(
                "a merge within a team", 4, rows(ints(0, 1), ints(0, 2), ints(1, 2), ints(2, 3)));
        suite.edge("one person joins a larger team", 3, rows(ints(0, 1), ints(2, 1)));
        suite.edge("two teams of equal size", 4, rows(ints(0, 1), ints(2, 3), ints(1, 3)));
        suite.edge("a smaller team forms later", 5, rows(ints(0, 1), ints(0, 2), ints(3, 4)));
        suite.edge("another team becomes the largest", 5, rows(ints(0, 1), ints(2, 3), ints(3, 4)));
        suite.edge("the most people", SIZE_MAX, rows(ints(0, SIZE_MAX - 1)));
        suite.random("few people", 50, r -> any(r, r.between(2, 8)));
        suite.random("more people", 30, r -> any(r, r.between(12, 40)));
        suite.random("teams of equal size", 20, Tests::pairwise);
        suite.scale(
                "one person comes first in every merge",
                sizesUpTo(2 * SIZE_MAX),
                (r, size) -> star(r, size / 2, false));
        suite.scale(
                "one person comes second in every merge",
                sizesUpTo(2 * SIZE_MAX),
                (r, size) -> star(r, size / 2, true));
    }

    private static Input any(Rand r, int n) {
        int[][] pairs = new int[r.between(1, 2 * n)][];
        Arrays.setAll(pairs, i -> r.distinctInts(2, 0, n - 1));
        return input(n, pairs);
    }

    /// Joins groups of 1, 2, 4, and 8, which makes deep trees even with union by size.
    private static Input pairwise(Rand r) {
        int[] name = r.permutation(20);
        var pairs = new ArrayList<int[]>();
        for (int size = 1; size < 16; size *= 2) {
            for (int first = 0; first < 16; first += 2 * size) {
                int a = name[first + r.between(0, size - 1)];
                pairs.add(ints(a, name[first + size + r.between(0, size - 1)]));
            }
        }
        for (int i = 0; i < 8; i++) {
            pairs.add(r.distinctInts(2, 0, 19));
        }
        return input(20, pairs.toArray(int[][]::new));
    }

    /// Pairs one hub with almost everyone. A fixed rule for which root wins builds a long chain,
    /// either on this input or on its mirror image.
    private static Input star(Rand r, int n, boolean mirrored) {
        int[][] pairs = new int[n - r.between(2, 9)][];
        Arrays.setAll(pairs, i -> mirrored ? ints(n - 2 - i, n - 1) : ints(0, i + 1));
        pairs[pairs.length - 1] = pairs[r.between(0, pairs.length / 2)].clone();
        return input(n, pairs);
    }

    static void valid(int n, int[][] merges) {
        require(n >= 2 && n <= SIZE_MAX, "n is between 2 and 100,000, not " + n);
        require(merges.length >= 1 && merges.length <= SIZE_MAX, "merges has 1 to 100,000 pairs");
        for (int[] pair : merges) {
            require(pair.length == 2, "each entry of merges is a pair");
            requireAll(pair, 0, n - 1, "merges");
            require(pair[0] != pair[1], "the two numbers of a pair are different");
        }
    }
}
