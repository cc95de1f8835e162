import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("an empty tree", tree());
        suite.edge("a single node", tree(5));
        suite.edge("only a left child", tree(1, 2));
        suite.edge("only a right child", tree(1, null, 2));
        suite.edge("two children", tree(1, 2, 3));
        suite.edge("a chain of three to the left", tree(1, 2, null, 3));
        suite.edge("a chain of three to the right", tree(1, null, 2, null, 3));
        suite.edge("the left side is one level deeper", tree(1, 2, 3, 4));
        suite.edge("the right side is one level deeper", tree(1, 2, 3, null, null, null, 4));
        suite.edge("the left side is two levels deeper", tree(1, 2, 3, 4, 5, null, null, 6));
        suite.edge(
                "the right side is two levels deeper",
                tree(1, 2, 3, null, null, 4, 5, null, null, null, 6));
        suite.edge(
                "balanced at the root, but not below",
                tree(1, 2, 3, 4, null, null, 5, 6, null, null, 7));
        suite.edge("only a node on the left isn't balanced", tree(1, 2, 3, 4, null, 5, 6, 7));
        suite.edge(
                "only a node on the right isn't balanced",
                tree(1, 2, 3, 4, 5, null, 6, null, null, null, null, null, 7));
        suite.edge("leaves at three different depths, but balanced", leavesAtThreeDepths());
        suite.edge(
                "the sizes differ a lot, but not the heights",
                tree(1, 2, 3, 4, 5, 6, null, 7, 8, 9));
        suite.edge("a full tree and one more node", filledTree(16, i -> i));
        suite.edge("large values", tree(VALUE_MAX, -VALUE_MAX, VALUE_MAX));
        suite.edge("only a deep node with two children isn't balanced", unbalancedDeepInside());
        suite.edge("eight levels with the fewest nodes", sparse(Rand.seeded(1), 8, 1, -1));
        suite.edge("twelve levels with the fewest nodes", sparse(Rand.seeded(2), 12, 1, -1));
        suite.edge("a full tree beside the thinnest balanced one", fullBesideThin(9));
        suite.random("small trees", 60, r -> input(r.binaryTree(r.between(2, 7), 0, 9)));
        suite.random("balanced trees", 20, r -> input(balanced(r, r.between(2, 5), 0)));
        suite.random(
                "balanced trees without their last leaf",
                30,
                r -> input(balanced(r, r.between(3, 5), 1)));
        suite.random(
                "tall balanced trees", 20, r -> input(sparse(r, r.between(6, 9), r.unit(), -1)));
        suite.random(
                "tall trees with one short side",
                40,
                r -> input(sparse(r, r.between(6, 9), 0.7, r.between(0, 30))));
        suite.scale(
                "a chain to the left",
                including(5_000, sizesUpTo(50_000)),
                (r, n) -> input(leftChain(n, d -> 0)));
        suite.scale(
                "a chain to the right",
                including(5_000, sizesUpTo(50_000)),
                (r, n) -> input(rightChain(n, d -> 0)));
        suite.scale(
                "a full tree",
                including(5_000, sizesUpTo(50_000)),
                (r, n) -> input(filledTree(n, i -> i % 9)));
        suite.extreme("21 levels with the fewest nodes", sparse(Rand.seeded(3), 21, 1, -1));
        suite.extreme("the most nodes, all equal", filledTree(NODES_MAX, i -> 0));
        suite.extreme("17 levels with the fewest nodes", sparse(Rand.seeded(3), 17, 1, -1));
    }

    /// The leaves are on levels 3, 4 and 5.
    private static TreeValue leavesAtThreeDepths() {
        return tree(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, null, 11, null, null, null, 12);
    }

    /// A tree in which the heights at each node differ by 0 or 1, from which some leaves may be cut
    /// off.
    private static TreeValue balanced(Rand r, int height, int cuts) {
        List<Integer> levels = new ArrayList<>();
        List<Integer> heights = new ArrayList<>(List.of(height)); // of the subtrees, level by level
        for (int i = 0; i < heights.size(); i++) {
            int h = heights.get(i);
            if (h <= 0) {
                levels.add(null);
                continue;
            }
            levels.add(r.between(0, 99));
            int other = h - r.between(1, 2);
            boolean left = r.chance(0.5);
            heights.add(left ? h - 1 : other);
            heights.add(left ? other : h - 1);
        }
        TreeValue tree = new TreeValue(levels);
        for (int cut = 0; cut < cuts; cut++) {
            // The last node in level order is always a leaf.
            tree = new TreeValue(tree.levels().subList(0, tree.levels().size() - 1));
        }
        return tree;
    }

    /// Seven full levels, but on the fourth, one node has subtrees of the heights 3 and 1.
    private static TreeValue unbalancedDeepInside() {
        int leaf = 23; // the children of node i are 2i and 2i + 1
        List<Integer> levels = new ArrayList<>();
        for (int node = 1; node < 128; node++) {
            if (node / 2 == leaf) {
                levels.add(null);
            } else if (node / 4 != leaf) {
                levels.add(node);
            }
        }
        return new TreeValue(levels);
    }

    /// @param uneven the probability that a node's subtrees differ in height
    /// @param flaw the place in level order where they differ by 2, if the node is high enough
    private static TreeValue sparse(Rand r, int height, double uneven, int flaw) {
        List<Integer> levels = new ArrayList<>();
        List<Integer> heights = new ArrayList<>(List.of(height));
        for (int i = 0; i < heights.size(); i++) {
            int h = heights.get(i);
            if (h <= 0) {
                levels.add(null);
                continue;
            }
            levels.add(0);
            int other = h - (i == flaw ? 3 : r.chance(uneven) ? 2 : 1);
            heights.addAll(r.chance(0.5) ? List.of(h - 1, other) : List.of(other, h - 1));
        }
        return new TreeValue(levels);
    }

    /// The left subtree is full. The right one has one level less and as few nodes as possible.
    private static TreeValue fullBesideThin(int height) {
        List<Integer> levels = new ArrayList<>(List.of(0));
        List<int[]> subtrees = new ArrayList<>(List.of(ints(height, 1), ints(height - 1, 2)));
        for (int i = 0; i < subtrees.size(); i++) {
            int h = subtrees.get(i)[0];
            int step = subtrees.get(i)[1];
            levels.add(h > 0 ? Integer.valueOf(0) : null);
            if (h > 0) {
                subtrees.addAll(List.of(ints(h - 1, step), ints(h - step, step)));
            }
        }
        return new TreeValue(levels);
    }

    static void valid(TreeValue root) {
        require(root.size() <= NODES_MAX, "the tree has 0 to 100,000 nodes, not " + root.size());
        for (Integer value : root.levels()) {
            require(
                    value == null || Math.abs((long) value) <= VALUE_MAX,
                    "each val is between -10,000 and 10,000, not " + value);
        }
    }

    static void known(TreeValue root) {
        require(root.size() <= 5_000, "What if the tree has 100,000 nodes?");
    }
}
