import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", list(ints(), ints()));
        suite.edge("one node without a random pointer", list(ints(1), ints(-1)));
        suite.edge("one node that points to itself", list(ints(1), ints(0)));
        suite.edge("two nodes that point to each other", list(ints(1, 2), ints(1, 0)));
        suite.edge("no random pointers", list(ints(1, 2, 3), ints(-1, -1, -1)));
        suite.edge("pointers go forward", list(ints(1, 2, 3), ints(2, 2, -1)));
        suite.edge("pointers go backward", list(ints(1, 2, 3), ints(-1, 0, 0)));
        suite.edge("each node points to itself", list(ints(1, 2, 3), ints(0, 1, 2)));
        suite.edge("all nodes point to the last one", list(ints(1, 2, 3, 4), ints(3, 3, 3, 3)));
        suite.edge("equal values", list(ints(7, 7, 7, 7), ints(2, -1, 1, 0)));
        suite.edge("random is the same as next", list(ints(1, 2, 3), ints(1, 2, -1)));
        suite.edge("zeros and negative values", list(ints(0, -5, 0), ints(1, 0, -1)));
        suite.edge(
                "the largest and smallest values", list(ints(VALUE_MAX, -VALUE_MAX), ints(1, -1)));
        suite.random("short lists", 30, r -> linked(r, r.between(0, 7), 2));
        suite.random("longer lists", 15, r -> linked(r, r.between(15, 60), VALUE_MAX));
        suite.random("longer lists of equal values", 20, r -> linked(r, r.between(10, 40), 0));
        suite.scale(
                "long lists",
                including(1_000, sizesUpTo(NODES_MAX)),
                (r, n) -> linked(r, n, VALUE_MAX));
        suite.extreme("40,000 equal values that point to their mirror images", mirrored(40_000));
        suite.extreme("1,000 equal values that point to their mirror images", mirrored(1_000));
    }

    private static Input list(int[] values, int[] randoms) {
        return input(randomList(values, randoms));
    }

    private static Input linked(Rand r, int n, int bound) {
        return list(r.ints(n, -bound, bound), r.ints(n, -1, n - 1));
    }

    private static Input mirrored(int n) {
        int[] randoms = new int[n];
        Arrays.setAll(randoms, i -> n - 1 - i);
        return list(new int[n], randoms);
    }

    static void valid(RandomListValue head) {
        require(head.values().length <= NODES_MAX, "the list has 0 to 100,000 nodes");
        requireAll(head.values(), -VALUE_MAX, VALUE_MAX, "head");
        require(
                Arrays.stream(head.randoms()).allMatch(i -> i >= -1 && i < head.values().length),
                "random pointers point to nodes of the list");
    }

    static void known(RandomListValue head) {
        require(head.values().length <= 1_000, "What if the list has 100,000 nodes?");
    }
}
