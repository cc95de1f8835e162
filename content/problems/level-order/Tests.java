import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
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
        suite.edge("the left child is the larger", tree(1, 3, 2));
        suite.edge("a full tree of three levels", tree(1, 2, 3, 4, 5, 6, 7));
        suite.edge("the outer nodes of the last level only", tree(1, 2, 3, 4, null, null, 5));
        suite.edge("the inner nodes of the last level only", tree(1, 2, 3, null, 4, 5));
        suite.edge("the right side goes deeper", tree(1, 2, 3, null, null, 4, 5, 6));
        suite.edge("the left side goes deeper", tree(1, 2, 3, 4, 5, null, null, 6));
        suite.edge(
                "a level with one node between wider ones",
                tree(1, 2, 3, null, 4, null, null, 5, 6));
        suite.edge("values of 0 on the way", tree(0, 0, 1, 2, null, 0, 3));
        suite.edge("all values are equal", tree(7, 7, 7, 7, 7));
        suite.edge("negative values", tree(-1, -2, -3, -4));
        suite.edge("the largest and the smallest value", tree(VALUE_MAX, -VALUE_MAX, VALUE_MAX));
        suite.edge("a chain to the left", leftChain(5, depth -> depth));
        suite.edge("a chain to the right", rightChain(5, depth -> depth));
        suite.edge("a chain that turns at each node", zigzag(6, depth -> depth));
        suite.edge("a chain deeper than 64 nodes", zigzag(80, depth -> depth));
        suite.edge("two long arms that fork at their ends", arms(70));
        suite.random("small trees", 40, r -> input(r.binaryTree(r.between(0, 7), -3, 3)));
        suite.random(
                "larger trees",
                20,
                r -> input(r.binaryTree(r.between(15, 50), -VALUE_MAX, VALUE_MAX)));
        suite.random("deep, narrow trees", 15, Tests::narrow);
        suite.scale(
                "one node on each level",
                including(2_000, sizesUpTo(50_000)),
                (r, n) -> input(leftChain(n, depth -> r.between(-99, 99))));
        suite.scale(
                "full levels",
                including(2_000, sizesUpTo(50_000)),
                (r, n) -> input(filledTree(n, i -> r.between(-99, 99))));
        suite.extreme("a very wide last level", filledTree(NODES_MAX, i -> i % 7));
    }

    private static TreeValue arms(int depth) {
        var levels = new ArrayList<Integer>(List.of(0, -1, 1));
        for (int i = 2; i <= depth; i++) {
            levels.addAll(Arrays.asList(-i, null, null, i));
        }
        levels.addAll(List.of(4, 2, 3, 1));
        return tree(levels.toArray(Integer[]::new));
    }

    /// Two or three nodes on each level.
    private static Input narrow(Rand r) {
        var levels = new ArrayList<Integer>(List.of(0, 1, 2));
        int width = 2;
        for (int depth = r.between(10, 70); depth > 0; depth--) {
            Integer[] level = new Integer[2 * width];
            width = r.between(2, 3);
            for (int i = 0; i < width; i++) {
                level[i] = r.between(-9, 9);
            }
            r.shuffle(level);
            levels.addAll(Arrays.asList(level));
        }
        return input(tree(levels.toArray(Integer[]::new)));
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
        require(root.size() <= 2_000, "What if the tree has 100,000 nodes?");
    }
}
