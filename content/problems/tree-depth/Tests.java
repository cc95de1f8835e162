import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Collections;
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
        suite.edge("the left side is deeper", tree(1, 2, 3, 4));
        suite.edge("the right side is deeper", tree(1, 2, 3, null, null, null, 4));
        suite.edge("the deepest node is a right child on the left", tree(1, 2, 3, null, 4));
        suite.edge("the deepest node is a left child on the right", tree(1, 2, 3, null, null, 4));
        suite.edge(
                "the deeper side has fewer nodes",
                tree(
                        1, 2, 3, 4, 5, 6, null, 8, 9, 10, 11, 7, null, null, null, null, null, null,
                        null, null, null, 12));
        suite.edge("the root has a leaf beside a chain", tree(1, 2, 3, null, null, 4, null, 5));
        suite.edge("two branches of equal depth", tree(1, 2, 3, 4, null, null, 5));
        suite.edge("one node more than a full tree", filledTree(8, i -> i));
        suite.edge("values of 0 on the way", tree(0, 0, null, 0, null, 3));
        suite.edge("values that grow towards the root", tree(9, 8, 7, 6, 5));
        suite.edge("the largest value", tree(VALUE_MAX, null, VALUE_MAX));
        suite.edge("a chain to the left", leftChain(5, depth -> depth));
        suite.edge("a chain to the right", rightChain(5, depth -> depth));
        suite.edge("a chain that turns at each node", zigzag(6, depth -> depth));
        suite.edge("a chain deeper than 64 nodes", zigzag(80, depth -> depth));
        suite.random("small trees", 40, r -> input(r.binaryTree(r.between(0, 7), 0, 3)));
        suite.random("larger trees", 20, r -> input(r.binaryTree(r.between(15, 50), 0, VALUE_MAX)));
        suite.random("deep, narrow trees", 30, r -> input(narrow(r, r.between(8, 80), 0, 1)));
        suite.random("one leaf of a full tree goes on", 20, Tests::withTail);
        suite.scale(
                "a chain to the left",
                including(10_000, sizesUpTo(50_000)),
                (r, n) -> input(leftChain(n, depth -> r.between(0, 99))));
        suite.scale(
                "a chain to the right",
                including(10_000, sizesUpTo(50_000)),
                (r, n) -> input(rightChain(n, depth -> r.between(0, 99))));
        suite.scale(
                "full levels",
                including(10_000, sizesUpTo(50_000)),
                (r, n) -> input(filledTree(n, i -> r.between(0, 99))));
        suite.extreme("the most nodes, all equal", filledTree(NODES_MAX, i -> 0));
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

    private static Input withTail(Rand r) {
        int leaves = 1 << r.between(3, 6);
        List<Integer> levels = new ArrayList<>(Collections.nCopies(2 * leaves - 1, 0));
        for (int places = 2 * leaves, i = r.between(1, 5); i > 0; places = 2, i--) {
            levels.addAll(Collections.nCopies(places, null));
            levels.set(levels.size() - r.between(1, places), 0);
        }
        return input(new TreeValue(levels));
    }

    static void valid(TreeValue root) {
        require(root.size() <= NODES_MAX, "the tree has 0 to 100,000 nodes, not " + root.size());
        for (Integer value : root.levels()) {
            require(
                    value == null || (value >= 0 && value <= VALUE_MAX),
                    "each val lies between 0 and 1,000, not " + value);
        }
    }

    static void known(TreeValue root) {
        require(root.size() <= 10_000, "What if the tree has 100,000 nodes?");
        require(allBetween(root, 0, 100), "What if the values go up to 1,000?");
    }
}
