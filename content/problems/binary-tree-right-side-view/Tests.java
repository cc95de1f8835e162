import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 100;

    @Override
    public void define(Suite suite) {
        suite.edge("an empty tree", tree());
        suite.edge("a single node", tree(5));
        suite.edge("a single node with value 0", tree(0));
        suite.edge("only a left child", tree(1, 2));
        suite.edge("only a right child", tree(1, null, 2));
        suite.edge("two children", tree(1, 2, 3));
        suite.edge("a full tree", tree(1, 2, 3, 4, 5, 6, 7));
        suite.edge("the left side is deeper", tree(1, 2, 3, 4));
        suite.edge("the left side is two levels deeper", tree(1, 2, 3, 4, null, null, null, 5, 6));
        suite.edge("the right side is deeper", tree(1, 2, 3, null, null, 4, null, 5));
        suite.edge(
                "both sides take turns",
                tree(1, 2, 3, 4, null, null, 5, 6, 7, null, null, null, null, 8));
        suite.edge(
                "the last node of a level has no children", tree(1, 2, 3, 4, 5, null, null, 6, 7));
        suite.edge("a visible left child", tree(1, 2, 3, 4, 5, 6));
        suite.edge("smaller values on the right", tree(9, 8, 7, 6, 5, 4, 3));
        suite.edge("equal values", tree(1, 1, 1, 1));
        suite.edge("negative values", tree(-1, -2, -3, -4));
        suite.edge("large values", tree(VALUE_MAX, -VALUE_MAX, VALUE_MAX));
        suite.edge("a chain to the left", leftChain(5, depth -> depth));
        suite.edge("a chain that turns at each node", zigzag(80, depth -> depth));
        suite.random("small trees", 50, r -> input(r.binaryTree(r.between(1, 9), 0, 9)));
        suite.random("larger trees", 30, r -> input(r.binaryTree(r.between(15, 50), -100, 100)));
        suite.random("deep and narrow trees", 30, r -> narrow(r, r.between(8, 90)));
        suite.scale(
                "a chain to the left",
                including(100, sizesUpTo(50_000)),
                (r, n) -> input(leftChain(n, depth -> r.between(-99, 99))));
        suite.scale(
                "a chain to the right",
                including(100, sizesUpTo(50_000)),
                (r, n) -> input(rightChain(n, depth -> r.between(-99, 99))));
        suite.scale(
                "a full tree",
                including(100, sizesUpTo(50_000)),
                (r, n) -> input(filledTree(n, i -> r.between(-99, 99))));
        suite.extreme("a level of more than 32,768 nodes", filledTree(NODES_MAX, i -> i % 7));
    }

    /// One to four nodes on each level, so that branches end and others come into view.
    private static Input narrow(Rand r, int depth) {
        var levels = new ArrayList<Integer>();
        levels.add(0);
        int width = 1;
        for (int level = 1; level < depth; level++) {
            int[] places = r.permutation(2 * width);
            width = Math.min(places.length, r.pick(1, 2, 3, 3, 4, 4, 4, 4));
            for (int place : places) {
                levels.add(place < width ? Integer.valueOf(r.between(-99, 99)) : null);
            }
        }
        return input(new TreeValue(levels));
    }

    static void valid(TreeValue root) {
        require(root.size() <= NODES_MAX, "the tree has 0 to 100,000 nodes, not " + root.size());
        for (Integer value : root.levels()) {
            require(
                    value == null || Math.abs((long) value) <= VALUE_MAX,
                    "each val is between -100 and 100, not " + value);
        }
    }

    static void known(TreeValue root) {
        require(root.size() <= 100, "What if the tree has 100,000 nodes?");
    }
}
