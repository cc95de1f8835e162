package onsite.judge.tiny;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import onsite.exercise.Type;

/// Builds the values of one parameter as JSON, by type.
///
/// @param all the domain of all parameters together
record TinyValueBuilder(
        ParameterDomain domain, ParameterDomain all, EnumerableSequenceKind style, GeneratorChoiceSource choices) {
    static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /// The maximum length of a word or row in a list, unless all observed ones are longer.
    private static final int PART_LENGTH_MAX = 3;

    static boolean supports(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> scalar != Type.Scalar.DOUBLE;
            case Type.Linked _ -> true;
            case Type.ArrayOf(Type element) -> supports(element) && depth(type) <= 3;
            case Type.ListOf(Type element) -> supports(element) && depth(type) <= 3;
            case Type.Nothing _ -> false;
        };
    }

    static boolean isNumber(Type type) {
        return type == Type.Scalar.INT || type == Type.Scalar.LONG;
    }

    /// 0 for a number, 1 for a string or a list of numbers, and so on.
    static int depth(Type type) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> 1 + depth(element);
            case Type.ListOf(Type element) -> 1 + depth(element);
            case Type.Linked _ -> 1;
            case Type.Scalar _, Type.Nothing _ -> type == Type.Scalar.STRING ? 1 : 0;
        };
    }

    /// Returns the node type that the parser would produce, so that equal values are equal nodes.
    static JsonNode number(long value) {
        return value == (int) value ? NODES.numberNode((int) value) : NODES.numberNode(value);
    }

    /// @param size the number of elements, characters or nodes; for a grid, rows plus columns minus 1
    JsonNode of(Type type, int size) {
        return of(type, size, 0);
    }

    private JsonNode of(Type type, int size, int depth) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> list(element, size, depth);
            case Type.ListOf(Type element) -> list(element, size, depth);
            case Type.Scalar.STRING -> text(letters(size));
            case Type.Scalar.BOOLEAN -> NODES.booleanNode(choices.below(2) == 1);
            case Type.Linked.LIST_NODE -> linkedList(size);
            case Type.Linked.TREE_NODE -> tree(numbers(size));
            case Type.Linked.GRAPH_NODE -> neighbors(size);
            case Type.Linked.RANDOM_NODE -> randomList(size);
            case Type.Scalar _, Type.Nothing _ -> {
                long[] values = domain.numbers(style, style.values(size));
                yield number(values[choices.below(values.length)]);
            }
        };
    }

    private JsonNode list(Type element, int size, int depth) {
        if (isNumber(element)) {
            return array(numbers(size));
        }
        boolean isText = element == Type.Scalar.STRING;
        if (depth == 0 && depth(element) == 1 && !(element instanceof Type.Linked) && domain.isRectangular()) {
            return table(size, isText);
        }
        ArrayNode list = NODES.arrayNode();
        for (int i = 0; i < size; i++) {
            int length =
                    choices.between(domain.shortest(depth + 1), Math.min(domain.longest(depth + 1), PART_LENGTH_MAX));
            list.add(of(element, length, depth + 1));
        }
        return list;
    }

    /// A grid, or a list of tuples such as points or intervals.
    private JsonNode table(int size, boolean isText) {
        int rows = size;
        int columns = domain.shortest(1);
        if (domain.isSquare()) {
            rows = Math.max(domain.shortest(0), (size + 1) / 2);
            columns = rows;
        } else if (columns != domain.longest(1) && size > 0) {
            rows = choices.between(1, size);
            columns = Math.max(columns, size + 1 - rows);
        }
        long[] cells = isText ? letters(rows * columns) : sequence(rows * columns, domain::numbers);
        ArrayNode table = NODES.arrayNode();
        for (int i = 0; i < rows; i++) {
            long[] row = Arrays.copyOfRange(cells, i * columns, (i + 1) * columns);
            table.add(isText ? text(row) : array(sortedIfUsual(row)));
        }
        return table;
    }

    /// Edges as rows of two nodes, and a weight if there usually is one. Only [EnumerableSequenceKind#TWO] has loops
    /// and parallel edges, which most problems exclude.
    JsonNode edges(int count, int nodes) {
        var pairs = new ArrayList<List<Integer>>();
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                if (from != to || style == EnumerableSequenceKind.TWO) {
                    pairs.add(List.of(from, to));
                }
            }
        }
        ArrayNode edges = NODES.arrayNode();
        while (edges.size() < count && !pairs.isEmpty()) {
            List<Integer> pair = pairs.get(choices.below(pairs.size()));
            if (style != EnumerableSequenceKind.TWO) {
                pairs.remove(pair);
            }
            if (style != EnumerableSequenceKind.TWO && style != EnumerableSequenceKind.THREE) {
                pairs.remove(pair.reversed());
            }
            ArrayNode edge = edges.addArray();
            pair.forEach(node -> edge.add(domain.firstNode() + node));
            while (edge.size() < domain.shortest(1)) {
                edge.add(of(Type.Scalar.INT, count));
            }
        }
        return edges;
    }

    private long[] numbers(int length) {
        return sortedIfUsual(sequence(length, domain::numbers));
    }

    private long[] letters(int length) {
        return sequence(length, (each, count) -> domain.letters(each, count, all));
    }

    private long[] sequence(int length, BiFunction<EnumerableSequenceKind, Integer, long[]> palette) {
        long[] values = palette.apply(style, style.values(length));
        return Arrays.stream(style.sequence(length, values.length, choices))
                .mapToLong(i -> values[i])
                .toArray();
    }

    private long[] sortedIfUsual(long[] numbers) {
        if (domain.isSorted()) {
            Arrays.sort(numbers);
        }
        return numbers;
    }

    private static ArrayNode array(long[] numbers) {
        ArrayNode array = NODES.arrayNode(numbers.length);
        for (long number : numbers) {
            array.add(number(number));
        }
        return array;
    }

    private static JsonNode text(long[] letters) {
        var text = new StringBuilder();
        for (long letter : letters) {
            text.append((char) letter);
        }
        return NODES.textNode(text.toString());
    }

    private JsonNode linkedList(int size) {
        ArrayNode values = array(numbers(size));
        int cycle = domain.hasCycles() ? choices.between(-1, size - 1) : -1;
        if (cycle < 0) {
            return values;
        }
        ObjectNode list = NODES.objectNode();
        list.set("values", values);
        return list.put("cycle", cycle);
    }

    private JsonNode randomList(int size) {
        ArrayNode list = NODES.arrayNode();
        for (long value : numbers(size)) {
            int link = choices.between(-1, size - 1);
            list.addArray().add(number(value)).add(link < 0 ? NODES.nullNode() : number(link));
        }
        return list;
    }

    /// An undirected graph.
    private JsonNode neighbors(int nodes) {
        ArrayNode graph = NODES.arrayNode();
        for (int node = 0; node < nodes; node++) {
            ArrayNode neighbors = graph.addArray();
            for (int earlier = 0; earlier < node; earlier++) {
                if (choices.below(2) == 1) {
                    neighbors.add(earlier);
                    ((ArrayNode) graph.get(earlier)).add(node);
                }
            }
        }
        return graph;
    }

    /// A tree of any shape with this inorder sequence, so that sorted values give a search tree.
    private JsonNode tree(long[] values) {
        record Subtree(int from, int to) {}
        ArrayNode levels = NODES.arrayNode();
        var queue = new ArrayDeque<>(List.of(new Subtree(0, values.length)));
        for (int left = values.length; left > 0; ) {
            Subtree next = queue.remove();
            if (next.from() == next.to()) {
                levels.addNull();
            } else {
                int root = choices.between(next.from(), next.to() - 1);
                levels.add(number(values[root]));
                queue.add(new Subtree(next.from(), root));
                queue.add(new Subtree(root + 1, next.to()));
                left--;
            }
        }
        return levels;
    }
}
