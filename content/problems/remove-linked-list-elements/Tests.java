import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 200_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", list(), 1);
        suite.edge("one node, which matches", list(1), 1);
        suite.edge("one node, which stays", list(2), 1);
        suite.edge("only the head matches", list(7, 1, 2), 7);
        suite.edge("only the last node matches", list(1, 2, 7), 7);
        suite.edge("only the middle matches", list(1, 7, 2), 7);
        suite.edge("two matches at the start", list(7, 7, 1, 2), 7);
        suite.edge("three matches in a row", list(1, 7, 7, 7, 2), 7);
        suite.edge("three matches at the end", list(1, 2, 7, 7, 7), 7);
        suite.edge("every other node matches, from the head", list(7, 1, 7, 2, 7), 7);
        suite.edge("every other node matches, from the second", list(1, 7, 2, 7, 3), 7);
        suite.edge("all nodes match", list(7, 7, 7, 7, 7), 7);
        suite.edge("no node matches", list(1, 2, 3), 7);
        suite.edge("val is 0", list(0, 1, 0, 2, 0), 0);
        suite.edge("val is the index of a node, not its value", list(5, 6, 7), 1);
        suite.edge("other values repeat", list(3, 3, 7, 3, 3), 7);
        suite.edge("negative values", list(-7, 7, -7), -7);
        suite.edge("the largest value", list(VALUE_MAX, -VALUE_MAX, VALUE_MAX), VALUE_MAX);
        suite.edge("a huge value next to val", list(1, 999_999_999), 1_000_000_000);
        suite.edge("other values contain the digits of val", list(11, 1, 21, 12, -1, 1, 101), 1);
        suite.edge("other values share the lowest bits of val", list(261, 5, 65_541, -65_531), 5);
        suite.random("short lists", 40, r -> mixed(r, r.between(0, 8), 2));
        suite.random("longer lists", 20, r -> mixed(r, r.between(15, 60), 4));
        suite.scale(
                "the second half goes", including(10_000, sizesUpTo(NODES_MAX)), Tests::secondHalf);
        suite.scale(
                "every third node goes",
                including(10_000, sizesUpTo(NODES_MAX)),
                (r, n) -> mixed(r, n, 1));
    }

    private static Input mixed(Rand r, int n, int bound) {
        return input(list(r.ints(n, 1, 2 * bound + 1)), r.between(1, 2 * bound + 1));
    }

    private static Input secondHalf(Rand r, int n) {
        int[] values = r.ints(n, 1, 49);
        Arrays.fill(values, n / 2, n, 50);
        return input(list(values), 50);
    }

    static void valid(ListValue head, int val) {
        require(head.values().length <= NODES_MAX, "the list has 0 to 200,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
        requireAll(head.values(), -VALUE_MAX, VALUE_MAX, "head");
        require(
                val >= -VALUE_MAX && val <= VALUE_MAX,
                "val lies between -1,000,000,000 and 1,000,000,000");
    }

    static void known(ListValue head, int val) {
        require(head.values().length <= 10_000, "What if the list has 200,000 nodes?");
        require(
                allBetween(head, 1, 50) && val >= 0 && val <= 50,
                "What if the values go up to a billion in either direction?");
    }
}
