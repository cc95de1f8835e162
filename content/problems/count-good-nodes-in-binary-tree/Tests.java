import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single node", tree(5));
        suite.edge("a single node with value 0", tree(0));
        suite.edge("a single negative node", tree(-5));
        suite.edge("a larger left child", tree(1, 2));
        suite.edge("a smaller left child", tree(2, 1));
        suite.edge("an equal left child", tree(2, 2));
        suite.edge("a larger right child", tree(1, null, 2));
        suite.edge("a smaller right child", tree(2, null, 1));
        suite.edge("an equal right child", tree(2, null, 2));
        suite.edge("larger than its parent, but not than the root", tree(5, 1, null, 3));
        suite.edge("larger than the root, but not than its parent", tree(1, 5, null, 3));
        suite.edge("a large value on the left doesn't affect the right", tree(1, 9, 2));
        suite.edge("a large value on the right doesn't affect the left", tree(1, 2, 9, 3));
        suite.edge("a large value deep on the left", tree(1, 2, 3, 9, null, 4));
        suite.edge("a good node below one that isn't", tree(3, 1, null, 3));
        suite.edge("all values are equal", tree(7, 7, 7, 7, 7));
        suite.edge("all values are negative", tree(-3, -4, -2, -3, null, null, -2));
        suite.edge("values around 0", tree(-1, 0, -2, 0, 1));
        suite.edge("the smallest and the largest value", tree(-VALUE_MAX, VALUE_MAX, -VALUE_MAX));
        suite.edge("decreasing values", leftChain(6, depth -> -depth));
        suite.edge("increasing values", rightChain(6, depth -> depth));
        suite.edge("the largest value below itself", tree(VALUE_MAX, VALUE_MAX, 0, 0, VALUE_MAX));
        suite.edge("only the smallest value", filledTree(15, i -> -VALUE_MAX));
        suite.edge(
                "the only larger ancestor is far above",
                zigzag(300, depth -> depth == 1 ? 290 : depth));
        suite.random("small trees", 60, r -> input(r.binaryTree(r.between(1, 9), -3, 3)));
        suite.random("larger trees", 30, r -> input(r.binaryTree(r.between(15, 50), -50, 50)));
        suite.random("many equal values", 30, r -> input(r.binaryTree(r.between(20, 80), -1, 1)));
        suite.random(
                "values that mostly grow downward",
                30,
                r -> input(filledTree(r.between(15, 100), i -> i + r.between(-30, 30))));
        suite.scale(
                "increasing values in a chain to the left",
                sizesUpTo(100_000),
                (r, n) -> input(leftChain(n, depth -> depth / 5 - 10_000)));
        suite.scale(
                "increasing values in a chain to the right",
                sizesUpTo(100_000),
                (r, n) -> input(rightChain(n, depth -> depth / 5 - 10_000)));
        suite.scale(
                "a full tree",
                sizesUpTo(100_000),
                (r, n) -> input(filledTree(n, i -> r.between(-99, 99))));
        suite.extreme("70,000 equal values", filledTree(70_000, i -> 0));
    }

    static void valid(TreeValue root) {
        int n = root.size();
        require(n >= 1 && n <= NODES_MAX, "the tree has 1 to 100,000 nodes, not " + n);
        for (Integer value : root.levels()) {
            require(
                    value == null || Math.abs((long) value) <= VALUE_MAX,
                    "each val is between -10,000 and 10,000, not " + value);
        }
    }
}
