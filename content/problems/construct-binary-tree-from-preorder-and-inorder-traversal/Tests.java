import static onsite.tests.Values.*;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 3_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single node", ints(5), ints(5));
        suite.edge("two children", ints(1, 2, 3), ints(2, 1, 3));
        suite.edge("a chain to the left", ints(4, 3, 2, 1), ints(1, 2, 3, 4));
        suite.edge("a chain to the right", ints(4, 3, 2, 1), ints(4, 3, 2, 1));
        suite.edge("a chain that turns left, then right", ints(1, 2, 3), ints(2, 3, 1));
        suite.edge("a chain that turns right, then left", ints(1, 2, 3), ints(1, 3, 2));
        suite.edge("a full tree", ints(1, 2, 4, 5, 3, 6, 7), ints(4, 2, 5, 1, 6, 3, 7));
        suite.edge("only the left side has children", ints(1, 2, 4, 5, 3), ints(4, 2, 5, 1, 3));
        suite.edge("only the right side has children", ints(1, 2, 3, 4, 5), ints(2, 1, 4, 3, 5));
        suite.edge(
                "a right child after a long way to the left",
                ints(1, 2, 3, 4, 5),
                ints(4, 3, 2, 1, 5));
        suite.edge("a right child halfway up", ints(1, 2, 3, 4, 5), ints(4, 3, 5, 2, 1));
        suite.edge("negative values and 0", ints(0, -1, -2), ints(-1, 0, -2));
        suite.edge(
                "the smallest and the largest value",
                ints(VALUE_MAX, -VALUE_MAX),
                ints(-VALUE_MAX, VALUE_MAX));
        suite.edge(
                "the smallest and the largest value are leaves",
                ints(0, -VALUE_MAX, VALUE_MAX),
                ints(-VALUE_MAX, 0, VALUE_MAX));
        suite.edge("-3,000 and 3,000", ints(0, 3_000, -3_000), ints(3_000, 0, -3_000));
        suite.edge(
                "values that contain each other's digits",
                ints(1, 11, -1, 111, -11),
                ints(-1, 11, 111, 1, -11));
        suite.random("small trees", 60, r -> any(r, r.between(2, 8)));
        suite.random("larger trees", 30, r -> any(r, r.between(15, 50)));
        suite.random("deep trees with short branches", 30, r -> thin(r, r.between(10, 70)));
        suite.scale(
                "a chain to the left",
                sizesUpTo(NODES_MAX),
                (r, n) -> build(r, n, (first, last) -> last));
        suite.scale(
                "a chain to the right",
                sizesUpTo(NODES_MAX),
                (r, n) -> build(r, n, (first, last) -> first));
        suite.scale(
                "a balanced tree",
                sizesUpTo(NODES_MAX),
                (r, n) -> build(r, n, (first, last) -> (first + last) / 2));
        suite.extreme("a zigzag of 3,000 nodes", zigzag());
    }

    private static Input any(Rand r, int n) {
        return build(r, n, r::between);
    }

    /// Both traversals of a tree with random values.
    ///
    /// @param root chooses the position of a subtree's root in inorder, given the first and the
    ///   last one of the subtree
    private static Input build(Rand r, int n, IntBinaryOperator root) {
        int[] inorder = r.distinctInts(n, -3_000, 3_000);
        int[] preorder = new int[n];
        int next = 0;
        Deque<int[]> ranges = new ArrayDeque<>();
        ranges.push(ints(0, n - 1));
        while (!ranges.isEmpty()) {
            int first = ranges.peek()[0];
            int last = ranges.pop()[1];
            if (first <= last) {
                int position = root.applyAsInt(first, last);
                preorder[next++] = inorder[position];
                ranges.push(ints(position + 1, last));
                ranges.push(ints(first, position - 1));
            }
        }
        return input(preorder, inorder);
    }

    private static Input zigzag() {
        IntBinaryOperator root = (first, last) -> (last - first) % 2 == 0 ? first : last;
        return build(Rand.seeded(1), NODES_MAX, root);
    }

    /// One subtree of each node has at most two nodes.
    private static Input thin(Rand r, int n) {
        IntBinaryOperator root =
                (first, last) -> {
                    int few = r.between(0, Math.min(2, last - first));
                    return r.pick(first + few, last - few);
                };
        return build(r, n, root);
    }

    static void valid(int[] preorder, int[] inorder) {
        int n = preorder.length;
        require(n >= 1 && n <= NODES_MAX, "preorder has 1 to 3,000 values, not " + n);
        require(inorder.length == n, "both lists have the same length");
        requireAll(preorder, -VALUE_MAX, VALUE_MAX, "preorder");
        Map<Integer, Integer> positions = new HashMap<>();
        for (int i = 0; i < n; i++) {
            require(
                    positions.put(inorder[i], i) == null,
                    "all values are distinct, but " + inorder[i] + " repeats");
        }
        require(
                Arrays.stream(preorder).distinct().count() == n
                        && Arrays.stream(preorder).allMatch(positions::containsKey),
                "both lists have the same values");
        // By their positions in inorder, the values form a search tree.
        Deque<Integer> open = new ArrayDeque<>();
        int finished = -1;
        for (int value : preorder) {
            int position = positions.get(value);
            require(position > finished, "no tree has both traversals");
            while (!open.isEmpty() && open.peek() < position) {
                finished = open.pop();
            }
            open.push(position);
        }
    }

    static void known(int[] preorder, int[] inorder) {
        require(
                Arrays.stream(preorder).allMatch(value -> Math.abs((long) value) <= 3_000),
                "What if the values go up to a billion?");
    }
}
