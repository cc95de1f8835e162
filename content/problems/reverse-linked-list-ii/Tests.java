import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 200_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one node", list(1), 1, 1);
        suite.edge("two nodes, both reversed", list(1, 2), 1, 2);
        suite.edge("two nodes, only the first", list(1, 2), 1, 1);
        suite.edge("the whole list", list(1, 2, 3, 4, 5), 1, 5);
        suite.edge("the whole list, an even number of nodes", list(1, 2, 3, 4), 1, 4);
        suite.edge("from the head", list(1, 2, 3, 4, 5), 1, 3);
        suite.edge("to the last node", list(1, 2, 3, 4, 5), 3, 5);
        suite.edge("two neighbors in the middle", list(1, 2, 3, 4), 2, 3);
        suite.edge("two neighbors at the end", list(1, 2, 3, 4), 3, 4);
        suite.edge("four nodes in the middle", list(1, 2, 3, 4, 5, 6), 2, 5);
        suite.edge("all but the first and the last", list(1, 2, 3, 4, 5, 6, 7), 2, 6);
        suite.edge("a single node in the middle", list(1, 2, 3), 2, 2);
        suite.edge("values repeat", list(5, 5, 1, 5, 2, 2), 2, 5);
        suite.edge("values look like positions", list(4, 3, 2, 1), 1, 3);
        suite.edge("the largest and smallest values", list(VALUE_MAX, 0, -VALUE_MAX), 1, 3);
        suite.edge("1,500 nodes", list(IntStream.range(0, 1_500).toArray()), 3, 1_490);
        suite.random("short lists", 50, r -> part(r, r.between(1, 8), 9));
        suite.random("longer lists", 20, r -> part(r, r.between(15, 60), 500));
        suite.scale(
                "a long part that starts far from the head",
                including(500, sizesUpTo(NODES_MAX)),
                (r, n) -> input(list(r.ints(n, -500, 500)), n / 4, n - 1));
        suite.extreme(
                "a short part beyond position 131,072",
                list(IntStream.range(0, 131_100).map(i -> i % 10).toArray()),
                131_080,
                131_097);
        suite.extreme(
                "a short part near the end of 500 nodes",
                list(IntStream.range(0, 500).toArray()),
                480,
                497);
    }

    private static Input part(Rand r, int n, int bound) {
        int left = r.between(1, n);
        return input(list(r.ints(n, -bound, bound)), left, r.between(left, n));
    }

    static void valid(ListValue head, int left, int right) {
        int n = head.values().length;
        require(n >= 1 && n <= NODES_MAX, "the list has 1 to 200,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
        requireAll(head.values(), -VALUE_MAX, VALUE_MAX, "head");
        require(left >= 1, "left is at least 1, not " + left);
        require(left <= right, "left is at most right, but " + left + " > " + right);
        require(right <= n, "right is at most " + n + ", the number of nodes, not " + right);
    }

    static void known(ListValue head, int left, int right) {
        require(head.values().length <= 500, "What if the list has 200,000 nodes?");
        require(allBetween(head, -500, 500), "What if the values go up to a billion?");
    }
}
