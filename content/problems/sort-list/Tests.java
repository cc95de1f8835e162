import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 200_000;
    private static final int LEAST = Integer.MIN_VALUE;
    private static final int GREATEST = Integer.MAX_VALUE;
    private static final int KNOWN_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one node", list(4));
        suite.edge("two nodes in order", list(1, 2));
        suite.edge("two nodes out of order", list(2, 1));
        suite.edge("two equal nodes", list(3, 3));
        suite.edge("three nodes, the smallest is last", list(2, 3, 1));
        suite.edge("three nodes, the largest is first", list(3, 1, 2));
        suite.edge("already in ascending order", list(1, 2, 3, 4, 5));
        suite.edge("in descending order", list(5, 4, 3, 2, 1));
        suite.edge("all values are equal", list(7, 7, 7, 7, 7));
        suite.edge("two alternating values", list(2, 1, 2, 1, 2, 1));
        suite.edge("the first half is larger", list(6, 7, 8, 1, 2, 3));
        suite.edge("only the last node is out of place", list(2, 3, 4, 5, 1));
        suite.edge("zeros and negative values", list(0, -5, 3, 0, -5, -1));
        suite.edge("numbers that sort differently as text", list(10, 9, 2, 100, 1));
        suite.edge("the difference doesn't fit into 32 bits", list(GREATEST, LEAST, 0, -2, 1));
        suite.edge("1,500 nodes in descending order", list(falling(1_500)));
        suite.edge(
                "the largest and the smallest value repeat",
                list(GREATEST, GREATEST, LEAST, GREATEST, LEAST));
        suite.edge("100,000 and -100,000", list(KNOWN_MAX, -KNOWN_MAX, KNOWN_MAX, -KNOWN_MAX));
        suite.random("short lists", 40, r -> nodes(r, r.between(0, 8), -3, 3));
        suite.random("longer lists", 20, r -> nodes(r, r.between(15, 60), -100, 100));
        suite.random("any values", 15, r -> nodes(r, r.between(5, 40), LEAST, GREATEST));
        suite.random("sorted but for one node", 30, Tests::nearlySorted);
        suite.scale(
                "random order",
                including(50_000, sizesUpTo(NODES_MAX)),
                (r, n) -> nodes(r, n, -KNOWN_MAX, KNOWN_MAX));
        suite.scale(
                "descending order",
                including(50_000, sizesUpTo(NODES_MAX)),
                (r, n) -> input(list(falling(n))));
        suite.extreme(
                "70,000 equal values, then a smaller one",
                list(IntStream.rangeClosed(0, 70_000).map(i -> i < 70_000 ? 1 : 0).toArray()));
        suite.extreme(
                "49,999 equal values, then a smaller one",
                list(IntStream.range(0, 50_000).map(i -> i < 49_999 ? 1 : 0).toArray()));
    }

    private static Input nodes(Rand r, int n, int low, int high) {
        return input(list(r.ints(n, low, high)));
    }

    private static int[] falling(int n) {
        return IntStream.range(0, n).map(i -> n / 2 - i).toArray();
    }

    private static Input nearlySorted(Rand r) {
        int[] values = r.sortedInts(r.between(10, 130), -KNOWN_MAX, KNOWN_MAX);
        values[r.between(0, values.length - 1)] = r.pick(-KNOWN_MAX, 0, KNOWN_MAX);
        return input(list(values));
    }

    static void valid(ListValue head) {
        require(head.values().length <= NODES_MAX, "the list has 0 to 200,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
    }

    static void known(ListValue head) {
        require(head.values().length <= 50_000, "What if the list has 200,000 nodes?");
        require(
                Arrays.stream(head.values()).allMatch(value -> Math.abs((long) value) <= KNOWN_MAX),
                "What if the values can be any 32-bit integer?");
    }
}
