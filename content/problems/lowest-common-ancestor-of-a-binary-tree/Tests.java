import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        TreeValue full = tree(4, 9, 2, 1, 7, 8, 3);
        suite.edge("the root and its left child", nodes(tree(1, 2), 1, 2));
        suite.edge("the root and its right child", nodes(tree(1, null, 2), 2, 1));
        suite.edge("both children of the root", nodes(tree(1, 2, 3), 3, 2));
        suite.edge("leaves on different sides", nodes(full, 1, 3));
        suite.edge("two leaves on the left", nodes(full, 1, 7));
        suite.edge("two leaves on the right", nodes(full, 3, 8));
        suite.edge("p is above q", nodes(full, 9, 7));
        suite.edge("q is above p", nodes(full, 8, 2));
        suite.edge("different depths", nodes(tree(1, 2, 3, 4, 5, null, null, 6), 6, 5));
        suite.edge("the answer has the value 0", nodes(tree(5, 0, 6, 1, 2), 1, 2));
        suite.edge("the values 0 and -1", nodes(tree(5, 3, 6, 0, -1), 0, -1));
        suite.edge("large values", nodes(tree(1, 1_000, 2, 2_000, 3_000), 2_000, 3_000));
        suite.edge(
                "the largest and the smallest value",
                nodes(tree(0, VALUE_MAX, -VALUE_MAX), -VALUE_MAX, VALUE_MAX));
        suite.edge("more than 64 levels down", nodes(zigzag(90, depth -> depth), 85, 70));
        suite.edge(
                "values that begin with each other's digits",
                nodes(tree(5, 1, 12, 11, 2, 3), 2, 3));
        suite.edge("siblings whose values begin alike", nodes(tree(7, 12, 123, 4, null, 5), 4, 5));
        suite.edge("a fork 70 levels down, with two long branches", fork(70, 70));
        suite.edge("two long branches from the root", fork(0, 70));
        suite.random("small trees", 60, r -> any(r, r.between(2, 8), 9));
        suite.random("larger trees", 30, r -> any(r, r.between(15, 60), VALUE_MAX));
        suite.scale(
                "the end of a chain",
                sizesUpTo(50_000),
                (r, n) -> nodes(zigzag(n, depth -> depth), n - 1, n - 2));
        suite.scale(
                "the last two nodes of a full tree",
                sizesUpTo(25_000),
                (r, n) -> nodes(filledTree(n, i -> i), n - 2, n - 1));
        suite.extreme("two branches of 30,000 nodes", fork(1, 30_000));
        suite.extreme(
                "two late leaves among 100,000 nodes",
                nodes(filledTree(100_000, i -> i), 99_999, 99_990));
    }

    private static Input nodes(TreeValue root, int p, int q) {
        return input(root, tree(p), tree(q));
    }

    /// A random tree, and two of its nodes.
    private static Input any(Rand r, int n, int valueMax) {
        int[] values = r.distinctInts(n, -valueMax, valueMax);
        List<Integer> levels = new ArrayList<>();
        int next = 0;
        for (Integer place : r.binaryTree(n, 0, 0).levels()) {
            levels.add(place == null ? null : Integer.valueOf(values[next++]));
        }
        r.shuffle(values);
        return nodes(new TreeValue(levels), values[0], values[1]);
    }

    /// A chain that splits into two, and their ends.
    private static Input fork(int depth, int length) {
        List<Integer> levels = new ArrayList<>(List.of(0));
        int last = depth + 2 * length;
        for (int value = 1; value <= last; value++) {
            if (value != depth + 1 && value != depth + 2) {
                levels.add(null);
            }
            levels.add(value);
        }
        return nodes(new TreeValue(levels), last - 1, last);
    }

    static void valid(TreeValue root, TreeValue p, TreeValue q) {
        int n = root.size();
        require(n >= 2 && n <= 100_000, "the tree has 2 to 100,000 nodes, not " + n);
        Set<Integer> values = new HashSet<>();
        for (int value : root.levels().stream().filter(Objects::nonNull).toList()) {
            require(
                    Math.abs((long) value) <= VALUE_MAX,
                    "each val is between -1,000,000,000 and 1,000,000,000, not " + value);
            require(values.add(value), "all values are distinct, but " + value + " repeats");
        }
        require(p.size() == 1 && q.size() == 1, "p and q are written as one value each, like [5]");
        require(
                values.containsAll(p.levels()) && values.containsAll(q.levels()),
                "p and q are nodes of the tree");
        require(!p.levels().equals(q.levels()), "p and q are different nodes");
    }

    /// The value identifies the node, so a solution may change the tree while it searches.
    static void check(
            TreeValue root, TreeValue p, TreeValue q, TreeValue expected, TreeValue actual) {
        int wanted = expected.levels().getFirst();
        require(actual.size() > 0, "the lowest common ancestor is node " + wanted + ", not null");
        int found = actual.levels().getFirst();
        require(found == wanted, "the lowest common ancestor is node " + wanted + ", not " + found);
    }
}
