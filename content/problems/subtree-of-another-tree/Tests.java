import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 2_000;
    private static final int SUB_NODES_MAX = 1_000;
    private static final int VALUE_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("two equal nodes", tree(1), tree(1));
        suite.edge("two different nodes", tree(1), tree(2));
        suite.edge("the whole tree matches", tree(1, 2, 3), tree(1, 2, 3));
        suite.edge("a left child matches", tree(1, 2, 3), tree(2));
        suite.edge("a right child matches", tree(1, 2, 3), tree(3));
        suite.edge("the second tree is larger", tree(1, 2), tree(1, 2, 3));
        suite.edge("the second tree contains the first one", tree(2), tree(1, 2, 3));
        suite.edge(
                "an extra node below a leaf on the left", tree(0, 1, null, 2, 3, 4), tree(1, 2, 3));
        suite.edge(
                "an extra node below a leaf on the right",
                tree(0, 1, null, 2, 3, null, null, null, 4),
                tree(1, 2, 3));
        suite.edge("an extra sibling", tree(0, 1, null, 2, 3), tree(1, 2));
        suite.edge(
                "the first node with the right value is no match",
                tree(1, 2, 1, 2, 3, 2, 4),
                tree(1, 2, 4));
        suite.edge(
                "the match is below another node with the same value",
                tree(1, 1, null, 2),
                tree(1, 2));
        suite.edge("same size, but a different value", tree(0, 1, 1, 2, 3, 2, 4), tree(1, 2, 5));
        suite.edge("same size, but a different shape", tree(0, 1, null, 2), tree(1, null, 2));
        suite.edge("same values in preorder", tree(0, 1, null, 2, 3), tree(1, 2, null, 3));
        suite.edge("both children are swapped", tree(0, 1, null, 2, 3), tree(1, 3, 2));
        suite.edge("a value that ends with the other one", tree(12), tree(2));
        suite.edge("a value that starts with the other one", tree(0, 21), tree(2));
        suite.edge("a negative value", tree(0, -1), tree(1));
        suite.edge("large values", tree(VALUE_MAX, -VALUE_MAX), tree(-VALUE_MAX));
        suite.edge("both parts occur, but not together", tree(0, 1, 1, 2, 3, 4, 5), tree(1, 2, 5));
        suite.edge("the deepest node matches", zigzag(70, depth -> depth), tree(69));
        suite.edge("the values -1 and -2", tree(-1), tree(-2));
        suite.edge("an extra leaf with value 0", tree(1, 0), tree(1));
        suite.edge(
                "the inner grandchildren are swapped",
                tree(1, 2, 3, null, 4, 5),
                tree(1, 2, 3, null, 5, 4));
        suite.edge("the same digits, split differently", tree(0, 1, null, 23), tree(12, 3));
        suite.edge("an extra leaf with value -1", tree(1, -1), tree(1));
        suite.edge("extra leaves with extreme values", tree(1, -VALUE_MAX, VALUE_MAX), tree(1));
        suite.edge(
                "one value is 1 off and another one 31",
                tree(0, 1, 2, 49, 51, 81, 19, 81, null, 19, null, 49, null, 51),
                tree(50, 50));
        suite.extreme(
                "left chains with two values exchanged",
                leftChain(512, depth -> thueMorse(depth, 0)),
                leftChain(512, depth -> thueMorse(depth, 1)));
        suite.extreme(
                "right chains with two values exchanged",
                rightChain(512, depth -> thueMorse(depth, 0)),
                rightChain(512, depth -> thueMorse(depth, 1)));
        for (int value : markers()) {
            suite.edge(
                    "a child with value " + value + " on different sides",
                    tree(1, value),
                    tree(1, null, value));
        }
        for (int node = 2; node <= 7; node++) {
            for (int child : ints(2 * node, 2 * node + 1)) {
                suite.edge(
                        "node " + child + " replaces its parent",
                        filledTree(15, i -> i + 1),
                        promoted(child));
            }
        }
        suite.random(
                "small trees",
                50,
                r ->
                        input(
                                r.binaryTree(r.between(3, 9), 1, 2),
                                r.binaryTree(r.between(1, 3), 1, 2)));
        suite.random("a subtree", 30, r -> part(r, r.binaryTree(r.between(5, 30), 1, 3), 0));
        suite.random(
                "a subtree with one change",
                30,
                r -> part(r, r.binaryTree(r.between(5, 30), 1, 3), 1));
        suite.random(
                "equal values in different shapes",
                40,
                r -> input(r.binaryTree(40, 0, 0), r.binaryTree(r.between(4, 7), 0, 0)));
        suite.random("two values are swapped", 40, Tests::swapped);
        suite.scale(
                "equal values in a chain to the left",
                sizesUpTo(NODES_MAX + SUB_NODES_MAX),
                (r, n) ->
                        input(
                                leftChain(n - n / 3, depth -> 1),
                                leftChain(n / 3, depth -> depth == n / 3 - 1 ? 2 : 1)));
        suite.scale(
                "equal values in a chain to the right",
                sizesUpTo(NODES_MAX + SUB_NODES_MAX),
                (r, n) ->
                        input(
                                rightChain(n - n / 3, depth -> 1),
                                rightChain(n / 3, depth -> depth == n / 3 - 1 ? 2 : 1)));
        suite.scale(
                "a match at the end of a chain",
                sizesUpTo(NODES_MAX + SUB_NODES_MAX),
                (r, n) -> input(leftChain(n - n / 3, depth -> 1), leftChain(n / 3, depth -> 1)));
        suite.scale(
                "full trees",
                sizesUpTo(NODES_MAX + SUB_NODES_MAX),
                (r, n) ->
                        input(
                                filledTree(n - n / 3, i -> r.between(0, 9)),
                                filledTree(n / 3, i -> r.between(0, 9))));
    }

    /// A tree and one of its subtrees, in which some values may be changed.
    private static Input part(Rand r, TreeValue tree, int changes) {
        List<Integer> levels = tree.levels();
        int start = r.between(0, levels.size() - 1);
        while (levels.get(start) == null) {
            start--;
        }
        List<Integer> part = new ArrayList<>();
        List<Integer> inside = new ArrayList<>(List.of(start));
        List<Integer> nodes = new ArrayList<>(); // indices in levels
        for (int i = 0; i < levels.size(); i++) {
            if (levels.get(i) != null) {
                nodes.add(i);
            }
        }
        for (int i = 0; i < inside.size(); i++) {
            int at = inside.get(i);
            Integer value = at < levels.size() ? levels.get(at) : null;
            part.add(value);
            if (value != null) {
                int rank = nodes.indexOf(at);
                inside.add(2 * rank + 1);
                inside.add(2 * rank + 2);
            }
        }
        for (int i = 0; i < changes; i++) {
            int last = part.size() - 1;
            while (part.get(last) == null) {
                last--;
            }
            part.set(last, part.get(last) % 3 + 1);
        }
        return input(tree, new TreeValue(part));
    }

    /// The Thue–Morse sequence or its complement, which polynomial hashes modulo 2^64 confuse.
    private static int thueMorse(int i, int flip) {
        return (Integer.bitCount(i) + flip) % 2 * 8_192;
    }

    private static Input swapped(Rand r) {
        TreeValue tree = r.binaryTree(r.between(8, 30), -9, 9);
        List<Integer> levels = new ArrayList<>(tree.levels());
        int[] nodes =
                IntStream.range(1, levels.size()).filter(i -> levels.get(i) != null).toArray();
        r.shuffle(nodes);
        Collections.swap(levels, nodes[0], nodes[1]);
        return input(tree, new TreeValue(levels));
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

    /// The full tree of the values 1 to 15, with the subtree of `child` in its parent's place.
    private static TreeValue promoted(int child) {
        List<Integer> levels = new ArrayList<>(List.of(1));
        for (int i = 0; i < levels.size(); i++) {
            Integer parent = levels.get(i);
            if (parent != null) {
                for (int node : ints(2 * parent, 2 * parent + 1)) {
                    int value = node == child / 2 ? child : node;
                    levels.add(value <= 15 ? value : null);
                }
            }
        }
        return new TreeValue(levels);
    }

    static void valid(TreeValue root, TreeValue subRoot) {
        int n = root.size();
        require(n >= 1 && n <= NODES_MAX, "the first tree has 1 to 2,000 nodes, not " + n);
        int m = subRoot.size();
        require(m >= 1 && m <= SUB_NODES_MAX, "the second tree has 1 to 1,000 nodes, not " + m);
        for (TreeValue tree : List.of(root, subRoot)) {
            for (Integer value : tree.levels()) {
                require(
                        value == null || Math.abs((long) value) <= VALUE_MAX,
                        "each val is between -10,000 and 10,000, not " + value);
            }
        }
    }
}
