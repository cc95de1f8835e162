import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int LEVELS_MAX = 1_000;
    private static final int VALUE_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", tree());
        suite.edge("one node", tree(1));
        suite.edge("one node with the value zero", tree(0));
        suite.edge("only a left child", tree(1, 2));
        suite.edge("only a right child", tree(1, null, 2));
        suite.edge("a chain to the left", tree(1, 2, null, 3));
        suite.edge("a chain to the right", tree(1, null, 2, null, 3));
        suite.edge("a zigzag", tree(1, 2, null, null, 3, 4));
        suite.edge("equal values", tree(5, 5, 5, null, 5, 5));
        suite.edge("values with several digits next to each other", tree(1, 23, 12, 3, null, 123));
        suite.edge("negative values", tree(-1, -10, 10, null, -100));
        suite.edge("the largest and smallest values", tree(VALUE_MAX, -VALUE_MAX, VALUE_MAX));
        suite.edge("not sorted", tree(1, 9, 2, 8, 3, 7, 4));
        suite.edge("the last level has gaps", tree(1, 2, 3, null, 4, 5, null, 6, null, null, 7));
        suite.edge("a long chain to the right", rightChain(70, i -> i));
        suite.edge("the maximum depth", zigzag(LEVELS_MAX, i -> i % 10));
        suite.edge("the maximum depth, to the left", leftChain(LEVELS_MAX, i -> -VALUE_MAX));
        suite.edge("the maximum depth, to the right", rightChain(LEVELS_MAX, i -> VALUE_MAX));
        suite.random("small trees", 30, r -> nodes(r, r.between(0, 9), 3));
        suite.random("larger trees", 15, r -> nodes(r, r.between(15, 60), VALUE_MAX));
        suite.random("many nodes with one value", 20, r -> nodes(r, r.between(15, 60), 0));
        suite.scale(
                "random trees",
                including(10_000, sizesUpTo(NODES_MAX)),
                (r, n) -> nodes(r, n, VALUE_MAX));
        suite.extreme("every value once", filledTree(2 * VALUE_MAX + 1, i -> i - VALUE_MAX));
        suite.extreme("100,000 zeros on full levels", filledTree(NODES_MAX, i -> 0));
        suite.extreme("10,000 zeros in a complete tree", filledTree(10_000, i -> 0));
    }

    private static Input nodes(Rand r, int n, int bound) {
        return input(n == 0 ? tree() : r.binaryTree(n, -bound, bound));
    }

    static void valid(TreeValue root) {
        int[] values = root.levels().stream().filter(v -> v != null).mapToInt(v -> v).toArray();
        require(values.length <= NODES_MAX, "the tree has 0 to 100,000 nodes");
        requireAll(values, -VALUE_MAX, VALUE_MAX, "root");
        require(levels(root) <= LEVELS_MAX, "the tree has at most 1,000 levels");
    }

    static void known(TreeValue root) {
        require(root.size() <= 10_000, "What if the tree has 100,000 nodes?");
    }

    private static int levels(TreeValue root) {
        int levels = 0;
        int at = 0;
        int places = 1;
        while (at < root.levels().size()) {
            int end = Math.min(at + places, root.levels().size());
            places =
                    2
                            * (int)
                                    IntStream.range(at, end)
                                            .filter(i -> root.levels().get(i) != null)
                                            .count();
            at = end;
            levels++;
        }
        return levels;
    }
}
