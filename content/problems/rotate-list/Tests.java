import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 200_000;
    private static final int VALUE_MAX = 1_000_000_000;
    private static final int K_MAX = 2_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", list(), 0);
        suite.edge("no nodes, but k is positive", list(), 3);
        suite.edge("one node", list(5), 1);
        suite.edge("one node, the largest k", list(5), K_MAX);
        suite.edge("two nodes, one step", list(1, 2), 1);
        suite.edge("two nodes, two steps", list(1, 2), 2);
        suite.edge("k is 0", list(1, 2, 3), 0);
        suite.edge("k is 1", list(1, 2, 3, 4), 1);
        suite.edge("k is one less than the length", list(1, 2, 3, 4), 3);
        suite.edge("k is the length", list(1, 2, 3, 4), 4);
        suite.edge("k is one more than the length", list(1, 2, 3, 4), 5);
        suite.edge("k is twice the length", list(1, 2, 3, 4), 8);
        suite.edge("k is just below twice the length", list(1, 2, 3, 4, 5), 9);
        suite.edge("k is half the length", list(1, 2, 3, 4, 5, 6), 3);
        suite.edge("the largest k", list(1, 2, 3, 4, 5, 6, 7), K_MAX);
        suite.edge("all values are equal", list(3, 3, 3), 2);
        suite.edge("values repeat", list(1, 1, 2, 2, 1), 3);
        suite.edge("the largest and smallest values", list(VALUE_MAX, 0, -VALUE_MAX), 1);
        suite.random("short lists", 40, r -> rotation(r, r.between(1, 7), 20));
        suite.random("longer lists", 20, r -> rotation(r, r.between(15, 60), 60));
        suite.random("any k", 20, r -> rotation(r, r.between(1, 30), K_MAX));
        suite.scale(
                "half the length",
                including(500, sizesUpTo(NODES_MAX)),
                (r, n) -> input(list(r.ints(n, -100, 100)), n / 2));
        suite.scale(
                "k is almost two billion",
                including(500, sizesUpTo(NODES_MAX)),
                (r, n) -> input(list(r.ints(n, -100, 100)), K_MAX - r.between(0, 1_000)));
    }

    private static Input rotation(Rand r, int n, int largest) {
        return input(list(r.ints(n, -99, 99)), r.between(0, largest));
    }

    static void valid(ListValue head, int k) {
        require(head.values().length <= NODES_MAX, "the list has 0 to 200,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
        requireAll(head.values(), -VALUE_MAX, VALUE_MAX, "head");
        require(k >= 0 && k <= K_MAX, "k lies between 0 and 2,000,000,000, not " + k);
    }

    static void known(ListValue head, int k) {
        require(head.values().length <= 500, "What if the list has 200,000 nodes?");
        require(allBetween(head, -100, 100), "What if the values go up to a billion?");
    }
}
