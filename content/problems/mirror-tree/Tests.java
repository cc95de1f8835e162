import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("an empty tree", tree());
        suite.edge("a single node", tree(5));
        suite.edge("a single node of value 0", tree(0));
        suite.edge("only a left child", tree(1, 2));
        suite.edge("only a right child", tree(1, null, 2));
        suite.edge("two children", tree(1, 2, 3));
        suite.edge("a full tree of three levels", tree(1, 2, 3, 4, 5, 6, 7));
        suite.edge("a tree that is its own mirror image", tree(1, 2, 2, 3, 4, 4, 3));
        suite.edge("all values are equal, the shape is not even", tree(7, 7, 7, 7, 7));
        suite.edge("the outer nodes of the last level only", tree(1, 2, 3, 4, null, null, 5));
        suite.edge("the inner nodes of the last level only", tree(1, 2, 3, null, 4, 5));
        suite.edge("only the left side goes on", tree(1, 2, 3, 4, 5));
        suite.edge("only the right side goes on", tree(1, 2, 3, null, null, 4, 5));
        suite.edge("single children in the middle", tree(1, 2, null, 3, 4, 5, 6, 7, 8));
        suite.edge("values of 0 on the way", tree(0, 0, 1, 2, 3, 4));
        suite.edge("negative values", tree(-1, -2, -3, -4));
        suite.edge("the largest and the smallest value", tree(0, VALUE_MAX, -VALUE_MAX));
        suite.edge("a chain to the left", leftChain(5, depth -> depth));
        suite.edge("a chain to the right", rightChain(5, depth -> depth));
        suite.edge("a chain that turns at each node", zigzag(6, depth -> depth));
        suite.edge("symmetric except for the last leaf", filledTree(63, i -> i == 62 ? 1 : 0));
        suite.random("small trees", 40, r -> input(r.binaryTree(r.between(0, 7), -3, 3)));
        suite.random(
                "larger trees",
                20,
                r -> input(r.binaryTree(r.between(15, 50), -VALUE_MAX, VALUE_MAX)));
        suite.random(
                "equal values, any shape", 20, r -> input(r.binaryTree(r.between(8, 40), 7, 7)));
        suite.random("deep, narrow trees", 20, r -> input(narrow(r, r.between(10, 80), 0, 1)));
        suite.scale(
                "a chain to the left",
                including(100, sizesUpTo(50_000)),
                (r, n) -> input(leftChain(n, depth -> r.between(-99, 99))));
        suite.scale(
                "a chain that turns at each node",
                including(100, sizesUpTo(50_000)),
                (r, n) -> input(zigzag(n, depth -> r.between(-99, 99))));
        suite.scale(
                "full levels",
                including(100, sizesUpTo(50_000)),
                (r, n) -> input(filledTree(n, i -> r.between(-99, 99))));
        suite.extreme("a long chain to the right", rightChain(40_000, depth -> depth % 10));
        suite.extreme("the most nodes", filledTree(NODES_MAX, i -> i % 7));
        suite.extreme("a chain of 100 nodes to the right", rightChain(100, depth -> depth % 10));
    }

    /// A tree with at most four nodes on each level.
    private static TreeValue narrow(Rand r, int depth, int low, int high) {
        List<Integer> levels = new ArrayList<>(List.of(r.between(low, high)));
        int width = 1;
        for (int level = 1; level < depth; level++) {
            int places = 2 * width;
            width = r.between(1, Math.min(places, 4));
            for (int place : r.permutation(places)) {
                levels.add(place < width ? Integer.valueOf(r.between(low, high)) : null);
            }
        }
        return new TreeValue(levels);
    }

    static void valid(TreeValue root) {
        require(root.size() <= NODES_MAX, "the tree has 0 to 100,000 nodes, not " + root.size());
        for (Integer value : root.levels()) {
            require(
                    value == null || Math.abs((long) value) <= VALUE_MAX,
                    "each val lies between -1,000 and 1,000, not " + value);
        }
    }

    static void known(TreeValue root) {
        require(root.size() <= 100, "What if the tree has 100,000 nodes?");
        require(allBetween(root, -100, 100), "What if the values go up to 1,000?");
    }
}
