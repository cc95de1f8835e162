package onsite.judge.explain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import onsite.exercise.Type;

/// Shrinks a value of any type by removing elements.
final class StructureShrinker {
    private static final int ROWS_LOOKED_INTO_MAX = 16;

    private StructureShrinker() {}

    /// @param subsets given a sequence's length, the sets of indices to keep
    static List<JsonNode> of(Type type, JsonNode value, IntFunction<List<BitSet>> subsets) {
        return switch (type) {
            case Type.Scalar scalar -> scalar == Type.Scalar.STRING ? strings(value.textValue(), subsets) : List.of();
            case Type.ArrayOf(Type element) -> sequences(element, value, subsets);
            case Type.ListOf(Type element) -> sequences(element, value, subsets);
            case Type.Linked linked ->
                switch (linked) {
                    case LIST_NODE -> lists(value, subsets);
                    case TREE_NODE -> TreeShrinker.smaller(value, subsets);
                    case GRAPH_NODE -> GraphShrinker.smaller(value, subsets);
                    case RANDOM_NODE -> randomLists(value, subsets);
                };
            case Type.Nothing nothing -> List.of();
        };
    }

    private static List<JsonNode> strings(String text, IntFunction<List<BitSet>> subsets) {
        var smaller = new ArrayList<JsonNode>();
        for (BitSet kept : subsets.apply(text.length())) {
            smaller.add(JsonEdits.NODES.textNode(JsonEdits.kept(text, kept)));
        }
        return smaller;
    }

    private static List<JsonNode> sequences(Type element, JsonNode value, IntFunction<List<BitSet>> subsets) {
        var smaller = new ArrayList<JsonNode>();
        for (BitSet kept : subsets.apply(value.size())) {
            smaller.add(JsonEdits.kept(value, kept, 0));
        }
        if (value.size() > ROWS_LOOKED_INTO_MAX) {
            return smaller;
        }
        for (int i = 0; i < value.size(); i++) {
            for (JsonNode row : of(element, value.get(i), subsets)) {
                smaller.add(JsonEdits.with(value, i, row));
            }
        }
        smaller.addAll(columns(value, subsets));
        return smaller;
    }

    /// Shrinks a rectangular table by keeping the same columns of every row.
    private static List<JsonNode> columns(JsonNode table, IntFunction<List<BitSet>> subsets) {
        boolean rectangular = table.size() > 1
                && table.valueStream()
                        .allMatch(row ->
                                row.isArray() && row.size() == table.get(0).size());
        var smaller = new ArrayList<JsonNode>();
        if (rectangular) {
            for (BitSet kept : subsets.apply(table.get(0).size())) {
                smaller.add(JsonEdits.list(table.valueStream()
                        .map(row -> JsonEdits.kept(row, kept, 0))
                        .toList()));
            }
        }
        return smaller;
    }

    /// Shrinks a linked list. In a cycle, the tail keeps pointing to the same node, or to the next remaining one.
    private static List<JsonNode> lists(JsonNode value, IntFunction<List<BitSet>> subsets) {
        if (!value.isObject()) {
            return sequences(Type.Scalar.INT, value, subsets);
        }
        JsonNode values = value.get("values");
        int cycle = value.get("cycle").intValue();
        var smaller = new ArrayList<JsonNode>();
        smaller.add(values); // the tail may as well point nowhere
        for (BitSet kept : subsets.apply(values.size())) {
            int length = kept.cardinality();
            if (length > 0) {
                int place = kept.get(0, cycle).cardinality();
                smaller.add(cyclic(JsonEdits.kept(values, kept, 0), Math.min(place, length - 1)));
            }
            smaller.add(JsonEdits.kept(values, kept, 0));
        }
        return smaller;
    }

    /// Shrinks a list with random pointers. A pointer to a removed node becomes null.
    private static List<JsonNode> randomLists(JsonNode pairs, IntFunction<List<BitSet>> subsets) {
        var smaller = new ArrayList<JsonNode>();
        for (BitSet kept : subsets.apply(pairs.size())) {
            smaller.add(JsonEdits.list(
                    kept.stream().mapToObj(i -> renumbered(pairs.get(i), kept)).toList()));
        }
        return smaller;
    }

    private static JsonNode renumbered(JsonNode pair, BitSet kept) {
        JsonNode target = pair.get(1);
        return target.isInt() && kept.get(target.intValue())
                ? JsonEdits.with(
                        pair,
                        1,
                        JsonEdits.NODES.numberNode(
                                kept.get(0, target.intValue()).cardinality()))
                : JsonEdits.with(pair, 1, JsonEdits.NODES.nullNode());
    }

    private static JsonNode cyclic(JsonNode values, int cycle) {
        return JsonEdits.NODES
                .objectNode()
                .<com.fasterxml.jackson.databind.node.ObjectNode>set("values", values)
                .put("cycle", cycle);
    }
}
