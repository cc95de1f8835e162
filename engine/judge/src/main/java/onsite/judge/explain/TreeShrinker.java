package onsite.judge.explain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/// Shrinks a binary tree by removing nodes. Iterative, because a tree may be as deep as it is large.
final class TreeShrinker {
    private static final int NODES_TRIED_MAX = 200;

    /// Above this many nodes, only a few candidates are generated at a time.
    private static final int LARGE = 4_000;

    private static final int NONE = -1;

    private final List<JsonNode> values = new ArrayList<>();
    private final List<int[]> children = new ArrayList<>();

    private TreeShrinker(JsonNode levels) {
        var places = new ArrayDeque<int[]>();
        for (JsonNode value : levels) {
            int[] place = places.poll(); // none for the root
            if (!value.isNumber()) {
                continue;
            }
            int node = values.size();
            values.add(value);
            children.add(new int[] {NONE, NONE});
            if (place != null) {
                children.get(place[0])[place[1]] = node;
            }
            places.add(new int[] {node, 0});
            places.add(new int[] {node, 1});
        }
    }

    /// Each subtree alone, the tree without each subtree, and the tree with a node replaced by one of its children.
    ///
    /// @param subsets which nodes of a large tree to keep, in level order
    static List<JsonNode> smaller(JsonNode levels, IntFunction<List<BitSet>> subsets) {
        var tree = new TreeShrinker(levels);
        if (tree.values.size() > LARGE) {
            return subsets.apply(tree.values.size()).stream()
                    .<JsonNode>map(tree::part)
                    .filter(part -> !part.equals(levels))
                    .toList();
        }
        Set<JsonNode> smaller = new LinkedHashSet<>();
        smaller.add(JsonEdits.NODES.arrayNode());
        int tried = Math.min(NODES_TRIED_MAX, tree.values.size());
        for (int node = 0; node < tried; node++) {
            smaller.add(tree.written(node, NONE, NONE));
            if (node > 0) {
                smaller.add(tree.written(0, node, NONE));
            }
            for (int child : tree.children.get(node)) {
                if (child != NONE && node > 0) {
                    smaller.add(tree.written(0, node, child));
                }
            }
        }
        return List.copyOf(smaller);
    }

    /// A level-order prefix of the tree if the root is kept, or else the subtree of the first kept node.
    private ArrayNode part(BitSet kept) {
        int first = kept.nextSetBit(0);
        if (first > 0) {
            return written(first, NONE, NONE);
        }
        int end = Math.max(1, kept.nextClearBit(0));
        ArrayNode levels = JsonEdits.NODES.arrayNode();
        levels.add(values.getFirst());
        int length = 1;
        for (int node = 0; node < end; node++) {
            for (int child : children.get(node)) {
                if (child == NONE || child >= end) {
                    levels.addNull();
                } else {
                    levels.add(values.get(child));
                    length = levels.size();
                }
            }
        }
        while (levels.size() > length) {
            levels.remove(levels.size() - 1);
        }
        return levels;
    }

    /// Serializes the subtree at `root`, substituting `instead` for `replaced`.
    private ArrayNode written(int root, int replaced, int instead) {
        ArrayNode levels = JsonEdits.NODES.arrayNode();
        var queue = new ArrayDeque<Integer>(List.of(root));
        int length = 0;
        while (!queue.isEmpty()) {
            int node = queue.poll();
            node = node != NONE && node == replaced ? instead : node;
            if (node == NONE) {
                levels.addNull();
            } else {
                levels.add(values.get(node));
                length = levels.size();
                Arrays.stream(children.get(node)).forEach(queue::add);
            }
        }
        while (levels.size() > length) {
            levels.remove(levels.size() - 1);
        }
        return levels;
    }
}
