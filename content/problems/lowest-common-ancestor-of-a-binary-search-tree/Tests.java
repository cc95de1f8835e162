import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        TreeValue full = tree(50, 20, 80, 10, 30, 70, 90);
        suite.edge("a single node at both ends of the range", range(tree(5), 5, 5));
        suite.edge("a single node inside the range", range(tree(5), 1, 9));
        suite.edge("the range starts at the root", range(full, 50, 90));
        suite.edge("the range ends at the root", range(full, 10, 50));
        suite.edge("the whole tree is in the range", range(full, 0, 100));
        suite.edge("one value on each side of the root", range(full, 30, 70));
        suite.edge("only the root is in the range", range(full, 31, 69));
        suite.edge("everything is on the left", range(full, 10, 30));
        suite.edge("everything is on the right", range(full, 70, 90));
        suite.edge("p is larger than q", range(full, 30, 10));
        suite.edge("p is larger than q, and the root is between them", range(full, 70, 30));
        suite.edge("the range starts at an inner node", range(full, 20, 30));
        suite.edge("the range ends at an inner node", range(full, 70, 80));
        suite.edge("a leaf at the lower end", range(full, 30, 49));
        suite.edge("a leaf at the upper end", range(full, 51, 70));
        suite.edge("p and q are the same leaf", range(full, 90, 90));
        suite.edge("p and q are the same inner node", range(full, 20, 20));
        suite.edge("only p is in the tree", range(full, 10, 25));
        suite.edge("only q is in the tree", range(full, 75, 80));
        suite.edge("neither p nor q is in the tree", range(full, 15, 35));
        suite.edge("negative values", range(tree(-5, -8, -2), -9, -7));
        suite.edge("a range around 0", range(tree(0, -5, 5), -1, 1));
        TreeValue overflows = tree(0, null, 65_536, null, 131_072);
        suite.edge("a product that overflows", range(overflows, 65_536, 131_072));
        suite.edge(
                "the smallest and the largest value",
                range(tree(0, -VALUE_MAX, VALUE_MAX), -VALUE_MAX, VALUE_MAX));
        suite.edge("the largest value", range(tree(0, -VALUE_MAX, VALUE_MAX), 1, VALUE_MAX));
        suite.edge("the end of a chain", range(zigzag(9, depth -> closingIn(depth, 9)), -2, 0));
        suite.edge("a fork at the end of a long chain", range(forkedChain(70), 71, 73));
        suite.edge("p is in the middle of a long chain", range(forkedChain(140), 70, 143));
        suite.edge(
                "values that begin with the same digits",
                range(tree(11, 1, 111, null, null, 12), 1, 12));
        suite.random("small trees", 60, r -> twoNodes(r, r.between(2, 8), 12));
        suite.random("larger trees", 30, r -> twoNodes(r, r.between(20, 60), 200));
        suite.random("any range", 20, r -> around(r, r.between(1, 20), 30));
        suite.random("consecutive values near the bounds", 30, Tests::nearBound);
        suite.scale(
                "the end of a chain to the left",
                sizesUpTo(50_000),
                (r, n) -> range(leftChain(n, depth -> -2 * depth), 2 - 2 * n, 4 - 2 * n));
        suite.scale(
                "the end of a chain to the right",
                sizesUpTo(50_000),
                (r, n) -> range(rightChain(n, depth -> 2 * depth), 2 * n - 2, 2 * n - 4));
        suite.scale(
                "the end of a chain that closes in",
                sizesUpTo(50_000),
                (r, n) ->
                        range(
                                zigzag(n, depth -> closingIn(depth, n)),
                                closingIn(n - 2, n),
                                closingIn(n - 1, n)));
    }

    private static Input range(TreeValue root, int p, int q) {
        return input(root, tree(p), tree(q));
    }

    /// A random search tree, and a range around one of its values.
    private static Input around(Rand r, int n, int valueMax) {
        int[] values = r.distinctInts(n, -valueMax, valueMax);
        int value = values[r.between(0, n - 1)];
        int low = value - r.between(0, valueMax / 3);
        int high = value + r.between(0, valueMax / 3);
        return r.chance(0.5)
                ? range(r.searchTree(values), low, high)
                : range(r.searchTree(values), high, low);
    }

    /// Values for a chain that turns left and right: each one lies between all those before it.
    private static int closingIn(int depth, int n) {
        return depth % 2 == 0 ? n - depth : depth - n;
    }

    private static Input twoNodes(Rand r, int n, int valueMax) {
        int[] values = r.distinctInts(n, -valueMax, valueMax);
        int[] at = r.distinctInts(2, 0, n - 1);
        return range(r.searchTree(values), values[at[0]], values[at[1]]);
    }

    /// A chain to the right from 1 to n. Below it is n + 2, with the children n + 1 and n + 3.
    private static TreeValue forkedChain(int n) {
        List<Integer> levels = new ArrayList<>();
        for (int value = 1; value <= n; value++) {
            levels.add(value);
            levels.add(null);
        }
        levels.addAll(List.of(n + 2, n + 1, n + 3));
        return tree(levels.toArray(Integer[]::new));
    }

    private static Input nearBound(Rand r) {
        int n = r.between(10, 40);
        int low = r.pick(-VALUE_MAX, VALUE_MAX - n + 1);
        int[] values = r.distinctInts(n, low, low + n - 1);
        int[] ends = r.distinctInts(2, low, low + n - 1);
        return range(r.searchTree(values), ends[0], ends[1]);
    }

    static void valid(TreeValue root, TreeValue p, TreeValue q) {
        int n = root.size();
        require(n >= 1 && n <= NODES_MAX, "the tree has 1 to 100,000 nodes, not " + n);
        require(p.size() == 1 && q.size() == 1, "p and q are single nodes without children");
        int low = Math.min(p.levels().getFirst(), q.levels().getFirst());
        int high = Math.max(p.levels().getFirst(), q.levels().getFirst());
        List<Integer> values = new ArrayList<>(root.levels());
        values.add(low);
        values.add(high);
        for (Integer value : values) {
            require(
                    value == null || Math.abs((long) value) <= VALUE_MAX,
                    "each val is between -1,000,000,000 and 1,000,000,000, not " + value);
        }
        requireSearchTree(root.levels());
        require(
                root.levels().stream()
                        .filter(Objects::nonNull)
                        .anyMatch(value -> value >= low && value <= high),
                "the tree has a value between " + low + " and " + high);
    }

    static void known(TreeValue root, TreeValue p, TreeValue q) {
        require(
                root.levels().containsAll(p.levels()) && root.levels().containsAll(q.levels()),
                "What if p and q aren't in the tree, and only mark a range of values?");
        require(!p.levels().equals(q.levels()), "What if p and q are the same node?");
    }

    private static void requireSearchTree(List<Integer> levels) {
        List<long[]> bounds = new ArrayList<>(); // of each subtree, both exclusive
        bounds.add(new long[] {Long.MIN_VALUE, Long.MAX_VALUE});
        int next = 0;
        for (Integer value : levels) {
            long[] bound = bounds.get(next++);
            if (value != null) {
                require(
                        value > bound[0] && value < bound[1],
                        "the tree is a search tree, but " + value + " is on the wrong side");
                bounds.add(new long[] {bound[0], value});
                bounds.add(new long[] {value, bound[1]});
            }
        }
    }
}
