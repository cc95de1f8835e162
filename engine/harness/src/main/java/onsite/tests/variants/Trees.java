package onsite.tests.variants;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import onsite.tests.TreeValue;
import org.jspecify.annotations.Nullable;

/// Variants of a binary tree input with the same inorder sequence, so that a search tree stays valid.
final class Trees {
    private static final int NONE = -1;

    /// Assigns each node its parent and side.
    private interface Place {
        /// @return `2 * parent` for a left child, and one more for a right child
        int of(int node, int size);
    }

    private Trees() {}

    static List<Variant<TreeValue>> all() {
        return List.of(
                shape("a chain to the left", (i, n) -> 2 * (i - 1)),
                shape("a chain to the right", (i, n) -> 2 * (i - 1) + 1),
                shape("a chain to the right with a leaf on each node", Trees::comb),
                shape("a chain that bends at each node", (i, n) -> 2 * (i - 1) + i % 2),
                shape("a long chain that ends in a full tree", Trees::broom),
                shape("a full tree", (i, n) -> i - 1),
                shape("a long chain on each side", Trees::arms),
                shape("a chain to the left with a leaf on each node", Trees::mirroredComb));
    }

    private static int comb(int node, int size) {
        return node % 2 == 1 ? 2 * (node - 1) : 2 * (node - 2) + 1;
    }

    private static int mirroredComb(int node, int size) {
        return node % 2 == 1 ? 2 * (node - 1) + 1 : 2 * (node - 2);
    }

    private static int broom(int node, int size) {
        int half = size / 2;
        return node <= half ? 2 * (node - 1) : 2 * half + node - half - 1;
    }

    private static int arms(int node, int size) {
        return node <= 2 ? node - 1 : 2 * (node - 2) + (node + 1) % 2;
    }

    private static Variant<TreeValue> shape(String name, Place place) {
        return new Variant<>(name, tree -> shaped(tree, place));
    }

    private static TreeValue shaped(TreeValue tree, Place place) {
        int[] values = fromLeftToRight(tree);
        int[] children = new int[2 * values.length];
        java.util.Arrays.fill(children, NONE);
        for (int node = 1; node < values.length; node++) {
            children[place.of(node, values.length)] = node;
        }
        return byLevels(children, values);
    }

    private static int[] fromLeftToRight(TreeValue tree) {
        List<@Nullable Integer> levels = tree.levels();
        int[] children = new int[2 * levels.size()];
        java.util.Arrays.fill(children, NONE);
        int next = 1;
        for (int node = 0; node < levels.size(); node++) {
            for (int side = 0; side < 2 && levels.get(node) != null; side++, next++) {
                if (next < levels.size() && levels.get(next) != null) {
                    children[2 * node + side] = next;
                }
            }
        }
        int[] values = new int[tree.size()];
        int at = 0;
        for (int node : order(children, levels.isEmpty() ? NONE : 0)) {
            values[at++] = java.util.Objects.requireNonNull(levels.get(node));
        }
        return values;
    }

    /// The inorder traversal of a subtree.
    private static List<Integer> order(int[] children, int root) {
        var order = new ArrayList<Integer>();
        var path = new ArrayDeque<Integer>();
        int node = root;
        while (node != NONE || !path.isEmpty()) {
            while (node != NONE) {
                path.push(node);
                node = children[2 * node];
            }
            node = path.pop();
            order.add(node);
            node = children[2 * node + 1];
        }
        return order;
    }

    /// @param values in inorder
    private static TreeValue byLevels(int[] children, int[] values) {
        if (values.length == 0) {
            throw new Variant.Misfit("an empty tree has no shape");
        }
        int[] valueOf = new int[values.length];
        int at = 0;
        for (int node : order(children, 0)) {
            valueOf[node] = values[at++];
        }
        var levels = new ArrayList<@Nullable Integer>();
        levels.add(valueOf[0]);
        var queue = new ArrayDeque<Integer>(List.of(0));
        while (!queue.isEmpty()) {
            int node = queue.remove();
            for (int side = 0; side < 2; side++) {
                int child = children[2 * node + side];
                levels.add(child == NONE ? null : (Integer) valueOf[child]);
                if (child != NONE) {
                    queue.add(child);
                }
            }
        }
        return new TreeValue(levels);
    }
}
