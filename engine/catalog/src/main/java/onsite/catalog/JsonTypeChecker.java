package onsite.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Type;
import org.jspecify.annotations.Nullable;

/// Type-checks one JSON value, tracking the current index path for error messages. Recursion depth is bounded by the
/// type's nesting, not the value's.
final class JsonTypeChecker {
    private final List<Integer> place = new ArrayList<>();

    Optional<String> mismatch(Type type, JsonNode value) {
        return Optional.ofNullable(check(type, value));
    }

    private @Nullable String check(Type type, JsonNode value) {
        return switch (type) {
            case Type.Scalar scalar -> scalar(scalar, value);
            case Type.Linked linked -> linked(linked, value);
            case Type.ArrayOf(Type element) -> elements(type, element, value);
            case Type.ListOf(Type element) -> elements(type, element, value);
            case Type.Nothing nothing ->
                value.isNull() ? null : sentence(value, " where nothing is returned: write null");
        };
    }

    private @Nullable String elements(Type type, Type element, JsonNode value) {
        if (!value.isArray()) {
            return isNot(value, type);
        }
        int i = 0;
        for (JsonNode each : value) {
            place.add(i);
            String mismatch = check(element, each);
            if (mismatch != null) {
                return mismatch;
            }
            place.removeLast();
            i++;
        }
        return null;
    }

    private @Nullable String scalar(Type.Scalar type, JsonNode value) {
        return switch (type) {
            case INT -> whole(value, type, value.isIntegralNumber() && value.canConvertToInt());
            case LONG -> whole(value, type, value.isIntegralNumber() && value.canConvertToLong());
            case DOUBLE -> {
                if (!value.isNumber()) {
                    yield isNot(value, type);
                }
                yield Double.isFinite(value.doubleValue()) ? null : sentence(value, " doesn't fit in a double");
            }
            case BOOLEAN -> value.isBoolean() ? null : isNot(value, type);
            case STRING -> {
                if (!value.isTextual()) {
                    yield isNot(value, type);
                }
                yield hasLoneSurrogate(value.textValue())
                        ? sentence(value, " holds half of a character (a lone surrogate)")
                        : null;
            }
        };
    }

    private @Nullable String whole(JsonNode value, Type.Scalar type, boolean fits) {
        if (fits) {
            return null;
        }
        if (!value.isIntegralNumber()) {
            return isNot(value, type);
        }
        return sentence(
                value,
                type == Type.Scalar.INT
                        ? " doesn't fit in an int, which ranges from -2147483648 to 2147483647"
                        : " doesn't fit in a long, which has 64 bits");
    }

    private @Nullable String linked(Type.Linked type, JsonNode value) {
        return switch (type) {
            case LIST_NODE -> listNode(value);
            case TREE_NODE -> treeNode(value);
            case GRAPH_NODE -> graphNode(value);
            case RANDOM_NODE -> randomNode(value);
        };
    }

    private @Nullable String listNode(JsonNode value) {
        Type ints = new Type.ArrayOf(Type.Scalar.INT);
        if (!value.isObject()) {
            return value.isArray() ? check(ints, value) : isNot(value, Type.Linked.LIST_NODE);
        }
        JsonNode values = value.get("values");
        JsonNode cycle = value.get("cycle");
        if (values == null || cycle == null || value.size() != 2 || !values.isArray()) {
            return sentence(
                    value,
                    " is not a list with a cycle: write {\"values\":[3,2,0],\"cycle\":1}, or just"
                            + " the values where there is none");
        }
        String mismatch = check(ints, values);
        if (mismatch != null) {
            return mismatch;
        }
        return isIndex(cycle, values)
                ? null
                : sentence(
                        cycle,
                        " is not where a cycle can lead to in a list of "
                                + values.size()
                                + ": write a position from 0, or just the values where there is no"
                                + " cycle");
    }

    private @Nullable String treeNode(JsonNode value) {
        if (!value.isArray()) {
            return isNot(value, Type.Linked.TREE_NODE);
        }
        long free = 1; // places for a child, of the nodes so far
        int i = 0;
        for (JsonNode each : value) {
            place.add(i);
            if (free == 0) {
                return sentence(each, " has no parent in the level above");
            }
            free--;
            if (!each.isNull()) {
                String mismatch = scalar(Type.Scalar.INT, each);
                if (mismatch != null) {
                    return mismatch;
                }
                free += 2;
            }
            place.removeLast();
            i++;
        }
        if (i > 0 && value.get(i - 1).isNull()) {
            place.add(i - 1);
            return sentence(value.get(i - 1), " ends the tree: leave out the nulls after the last node");
        }
        return null;
    }

    private @Nullable String graphNode(JsonNode value) {
        if (!value.isArray()) {
            return isNot(value, Type.Linked.GRAPH_NODE);
        }
        String mismatch = check(new Type.ArrayOf(new Type.ArrayOf(Type.Scalar.INT)), value);
        if (mismatch != null) {
            return mismatch;
        }
        for (int node = 0; node < value.size(); node++) {
            for (int i = 0; i < value.get(node).size(); i++) {
                int neighbor = value.get(node).get(i).intValue();
                if (neighbor < 0 || neighbor >= value.size()) {
                    place.add(node);
                    place.add(i);
                    return sentence(
                            value.get(node).get(i), " is not a node in a graph with nodes 0 to " + (value.size() - 1));
                }
            }
        }
        return unreachable(value);
    }

    private @Nullable String randomNode(JsonNode value) {
        if (!value.isArray()) {
            return isNot(value, Type.Linked.RANDOM_NODE);
        }
        for (int node = 0; node < value.size(); node++) {
            place.add(node);
            JsonNode pair = value.get(node);
            if (!pair.isArray() || pair.size() != 2) {
                return sentence(pair, " is not a node: write its value and an index or null, like [7,null]");
            }
            place.add(0);
            String mismatch = scalar(Type.Scalar.INT, pair.get(0));
            if (mismatch != null) {
                return mismatch;
            }
            place.set(1, 1);
            JsonNode target = pair.get(1);
            if (!target.isNull() && !isIndex(target, value)) {
                return sentence(
                        target, " is not the index of a node: write null or an index from 0 to " + (value.size() - 1));
            }
            place.clear();
        }
        return null;
    }

    /// A graph is passed as its node 0, so unreachable nodes would be lost.
    private @Nullable String unreachable(JsonNode graph) {
        boolean[] seen = new boolean[graph.size()];
        List<Integer> open = new ArrayList<>();
        if (!graph.isEmpty()) {
            seen[0] = true;
            open.add(0);
        }
        while (!open.isEmpty()) {
            for (JsonNode neighbor : graph.get(open.removeLast())) {
                if (!seen[neighbor.intValue()]) {
                    seen[neighbor.intValue()] = true;
                    open.add(neighbor.intValue());
                }
            }
        }
        for (int node = 0; node < seen.length; node++) {
            if (!seen[node]) {
                return sentence(graph, " has a node " + node + " that can't be reached from node 0: connect it");
            }
        }
        return null;
    }

    private static boolean isIndex(JsonNode index, JsonNode list) {
        return index.isIntegralNumber() && index.canConvertToInt() && list.has(index.intValue());
    }

    private String isNot(JsonNode value, Type type) {
        return sentence(value, " is not of type " + type + ": write " + ExampleValues.of(type));
    }

    private String sentence(JsonNode value, String rest) {
        var where = new StringBuilder();
        place.forEach(i -> where.append('[').append(i).append(']'));
        return shown(value) + (where.isEmpty() ? "" : " at " + where) + rest;
    }

    /// A short description of a value of any size, for error messages.
    static String shown(JsonNode value) {
        if (value.isTextual()) {
            return "\"" + ErrorText.shortened(value.textValue()) + "\"";
        }
        if (value.isArray()) {
            boolean plain = value.size() <= 8 && value.valueStream().noneMatch(each -> each.isContainerNode());
            return plain
                    ? ErrorText.shortened(value.toString())
                    : "a list of " + value.size() + (value.size() == 1 ? " element" : " elements");
        }
        return value.isObject() ? "an object" : ErrorText.shortened(value.asText());
    }

    private static boolean hasLoneSurrogate(String text) {
        return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
    }
}
