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
        suite.edge("a single node", tree(5));
        suite.edge("a single negative node", tree(-5));
        suite.edge("a single node with value 0", tree(0));
        suite.edge("all values are negative", tree(-3, -2, -4, -1));
        suite.edge("the root is the largest of all negative values", tree(-1, -2, -3));
        suite.edge("the path turns at the root", tree(1, 2, 3));
        suite.edge("the path goes down on the left", tree(1, 2, -3));
        suite.edge("the path goes down on the right", tree(1, -2, 3));
        suite.edge("the root alone", tree(5, -2, -3));
        suite.edge("the path is in the left subtree", tree(-9, 4, 1, 5, 6));
        suite.edge("the path is in the right subtree", tree(-9, 1, 4, null, null, 5, 6));
        suite.edge("a negative node connects two good sides", tree(-2, 5, 6));
        suite.edge("a negative node costs more than a side is worth", tree(-5, 4, 6));
        suite.edge("a negative node costs exactly what a side is worth", tree(-4, 4, 6));
        suite.edge("only one side can continue upward", tree(10, 1, null, 20, 30));
        suite.edge("a good leaf below a bad node", tree(1, -5, 2, 9));
        suite.edge("a good leaf below a node that's too bad", tree(1, -9, 2, 8));
        suite.edge("a side with a sum of 0", tree(3, -2, 1, 2));
        suite.edge("the largest value on each node", filledTree(7, i -> VALUE_MAX));
        suite.edge("the smallest value on each node", filledTree(7, i -> -VALUE_MAX));
        suite.edge(
                "a chain with positive and negative values", zigzag(8, d -> d % 3 == 1 ? -4 : 3));
        suite.edge("a long chain of the largest values", leftChain(70, depth -> VALUE_MAX));
        suite.edge(
                "a long bad stretch is worth crossing", zigzag(40, d -> d % 39 == 0 ? 999 : -26));
        suite.edge(
                "the best node is below many bad ones",
                zigzag(40, d -> d == 39 ? -999 : -VALUE_MAX));
        suite.random("small trees", 80, r -> input(r.binaryTree(r.between(1, 8), -5, 5)));
        suite.random("mostly negative", 20, r -> input(r.binaryTree(r.between(5, 15), -9, 2)));
        suite.random(
                "larger trees", 30, r -> input(r.binaryTree(r.between(15, 50), -1_000, 1_000)));
        suite.random("deep, narrow trees", 40, r -> input(narrow(r, r.between(8, 25), -9, 9)));
        suite.scale(
                "a chain to the left",
                including(30_000, sizesUpTo(50_000)),
                (r, n) -> input(leftChain(n, depth -> r.between(-9, 10))));
        suite.scale(
                "a chain to the right",
                including(30_000, sizesUpTo(50_000)),
                (r, n) -> input(rightChain(n, depth -> r.between(-9, 10))));
        suite.scale(
                "a full tree",
                including(30_000, sizesUpTo(50_000)),
                (r, n) -> input(filledTree(n, i -> r.between(-99, 99))));
        suite.extreme("a sum of almost fifty million", leftChain(49_999, depth -> 999));
        suite.extreme(
                "only the last of the most nodes is positive",
                filledTree(NODES_MAX, i -> i == NODES_MAX - 1 ? 1 : -1));
        suite.extreme("a sum of almost thirty million", leftChain(29_999, depth -> 999));
        suite.extreme(
                "only the last of 30,000 nodes is positive",
                filledTree(30_000, i -> i == 29_999 ? 1 : -1));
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
        int n = root.size();
        require(n >= 1 && n <= NODES_MAX, "the tree has 1 to 100,000 nodes, not " + n);
        for (Integer value : root.levels()) {
            require(
                    value == null || Math.abs((long) value) <= VALUE_MAX,
                    "each val is between -1,000 and 1,000, not " + value);
        }
    }

    static void known(TreeValue root) {
        require(root.size() <= 30_000, "What if the tree has 100,000 nodes?");
    }
}
