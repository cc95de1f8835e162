import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("two empty trees", tree(), tree());
        suite.edge("only p is empty", tree(), tree(1));
        suite.edge("only q is empty", tree(1), tree());
        suite.edge("two equal nodes", tree(7), tree(7));
        suite.edge("two different nodes", tree(7), tree(-7));
        suite.edge("an empty tree and a node with value 0", tree(), tree(0));
        suite.edge("p has an extra left child", tree(1, 2), tree(1));
        suite.edge("p has an extra right child", tree(1, null, 2), tree(1));
        suite.edge("q has an extra left child", tree(1), tree(1, 2));
        suite.edge("q has an extra right child", tree(1), tree(1, null, 2));
        suite.edge("a missing child and a child with value 0", tree(1, 0), tree(1));
        suite.edge("a missing child and a child with value -1", tree(1, 2, -1), tree(1, 2));
        suite.edge("same values in inorder", tree(2, 1), tree(1, null, 2));
        suite.edge("same values in preorder", tree(1, 2, 3), tree(1, 2, null, 3));
        suite.edge("same values on each level", tree(1, 2, 3, 4), tree(1, 2, 3, null, 4));
        suite.edge("same digits in preorder", tree(1, 12), tree(11, 2));
        suite.edge("mirror images", tree(1, 2, 3), tree(1, 3, 2));
        suite.edge("only the left subtrees differ", tree(1, 2, 3, 4, 5), tree(1, 2, 3, 4, 6));
        suite.edge(
                "only the right subtrees differ",
                tree(1, 2, 3, null, null, 4, 5),
                tree(1, 2, 3, null, null, 6, 5));
        suite.edge("all values are equal", tree(1, 1, 1, 1), tree(1, 1, 1, null, null, 1));
        suite.edge(
                "the smallest and the largest value",
                tree(VALUE_MAX, -VALUE_MAX),
                tree(VALUE_MAX, -VALUE_MAX));
        suite.edge(
                "the last of 80 nodes differs",
                zigzag(80, depth -> depth),
                zigzag(80, depth -> Math.min(depth, 78)));
        suite.edge(
                "only the 70th of 80 nodes differs",
                leftChain(80, depth -> 1),
                leftChain(80, depth -> depth == 69 ? 2 : 1));
        suite.edge("values that differ by 256", tree(1, 2, 3), tree(1, 2, 259));
        suite.edge("different values with the same hash code", tree(1, 0), tree(0, 31));
        for (int value : markers()) {
            suite.edge(
                    "a child with value " + value + " on different sides",
                    tree(1, value),
                    tree(1, null, value));
        }
        suite.random(
                "small trees",
                40,
                r ->
                        input(
                                r.binaryTree(r.between(0, 3), 1, 2),
                                r.binaryTree(r.between(0, 3), 1, 2)));
        suite.random("equal trees", 20, r -> twice(r.binaryTree(r.between(1, 30), -9, 9)));
        suite.random("one value differs", 20, r -> withOneChange(r, r.between(1, 30)));
        suite.random("one link of a long chain is on the other side", 30, Tests::withOneTurn);
        suite.random("two values are exchanged", 30, Tests::withExchange);
        suite.scale(
                "equal chains to the left",
                including(100, sizesUpTo(50_000)),
                (r, n) -> twice(leftChain(n, depth -> r.between(-99, 99))));
        suite.scale(
                "equal chains to the right",
                including(100, sizesUpTo(50_000)),
                (r, n) -> twice(rightChain(n, depth -> r.between(-99, 99))));
        suite.scale(
                "equal full trees",
                including(100, sizesUpTo(50_000)),
                (r, n) -> twice(filledTree(n, i -> r.between(-99, 99))));
        suite.extreme(
                "a Thue-Morse chain and its opposite",
                leftChain(2_048, depth -> Integer.bitCount(depth) % 2),
                leftChain(2_048, depth -> 1 - Integer.bitCount(depth) % 2));
        suite.extreme(
                "only the last of 100,000 nodes differs",
                filledTree(NODES_MAX, i -> 0),
                filledTree(NODES_MAX, i -> i == NODES_MAX - 1 ? 1 : 0));
        suite.edge(
                "the same depth and column, but another parent",
                tree(1, 1, 1, null, 1),
                tree(1, 1, 1, null, null, 1));
        suite.extreme(
                "only the last of 100 nodes differs",
                filledTree(100, i -> 0),
                filledTree(100, i -> i == 99 ? 1 : 0));
    }

    private static Input twice(TreeValue tree) {
        return input(tree, tree);
    }

    private static Input withOneChange(Rand r, int n) {
        TreeValue tree = r.binaryTree(n, -9, 9);
        List<Integer> levels = new ArrayList<>(tree.levels());
        int i = r.between(0, levels.size() - 1);
        while (levels.get(i) == null) {
            i--;
        }
        levels.set(i, levels.get(i) + r.pick(-1, 1));
        return input(tree, new TreeValue(levels));
    }

    private static Input withOneTurn(Rand r) {
        int n = r.between(8, 150);
        TreeValue tree = zigzag(n, depth -> 1);
        List<Integer> levels = new ArrayList<>(tree.levels());
        int left = 2 * r.between(1, n - 2) - 1;
        levels.add(left, levels.remove(left + 1));
        return input(tree, new TreeValue(levels));
    }

    private static Input withExchange(Rand r) {
        int n = r.between(7, 63);
        int[] values = r.ints(n, 0, 9);
        int[] at = r.distinctInts(2, 0, n - 1);
        return input(
                filledTree(n, i -> values[i]),
                filledTree(n, i -> values[i == at[0] ? at[1] : i == at[1] ? at[0] : i]));
    }

    /// Values that a solution might write for a missing child.
    private static int[] markers() {
        return IntStream.concat(
                        IntStream.rangeClosed(0, 11),
                        IntStream.of(
                                20, '#', 42, 50, 69, 99, 100, 101, 111, 123, 200, 500, 999, 1_000,
                                1_001, 1_111, 1_234, 5_000, 9_999, VALUE_MAX))
                .flatMap(value -> IntStream.of(value, -value))
                .distinct()
                .toArray();
    }

    static void valid(TreeValue p, TreeValue q) {
        for (TreeValue tree : List.of(p, q)) {
            require(
                    tree.size() <= NODES_MAX,
                    "each tree has 0 to 100,000 nodes, not " + tree.size());
            for (Integer value : tree.levels()) {
                require(
                        value == null || Math.abs((long) value) <= VALUE_MAX,
                        "each val is between -10,000 and 10,000, not " + value);
            }
        }
    }

    static void known(TreeValue p, TreeValue q) {
        require(p.size() <= 100 && q.size() <= 100, "What if each tree has 100,000 nodes?");
    }
}
