package onsite.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.exercise.Type;

/// Converts values from other sites' formats to ours.
final class PastedValueConverter {
    private PastedValueConverter() {}

    /// @param letters maps our characters in a grid to those of other sites
    static JsonNode ours(Type type, JsonNode value, Map<String, String> letters) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> elements(element, value, letters);
            case Type.ListOf(Type element) -> elements(element, value, letters);
            case Type.Scalar scalar -> scalar == Type.Scalar.STRING ? text(value, letters) : value;
            case Type.Linked linked -> linked(linked, value);
            case Type.Nothing nothing -> value;
        };
    }

    private static JsonNode elements(Type element, JsonNode value, Map<String, String> letters) {
        if (!value.isArray()) {
            return value;
        }
        ArrayNode elements = JsonNodeFactory.instance.arrayNode();
        value.forEach(each -> elements.add(ours(element, each, letters)));
        return elements;
    }

    /// A row of a grid may be a list of characters, `["1","0"]`.
    private static JsonNode text(JsonNode value, Map<String, String> letters) {
        boolean row = !value.isEmpty()
                && value.valueStream().allMatch(each -> each.asText().length() == 1);
        if (!row && !value.isTextual()) {
            return value;
        }
        String text = row ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining()) : value.asText();
        if (text.chars().allMatch(c -> letters.containsValue(String.valueOf((char) c)))) {
            for (var letter : letters.entrySet()) {
                text = text.replace(letter.getValue(), letter.getKey());
            }
        }
        return TextNode.valueOf(text);
    }

    /// An empty list or tree may be `null`, a tree may end in nulls, and a single node of a tree
    /// may be just its value.
    private static JsonNode linked(Type.Linked type, JsonNode value) {
        if (value.isNull()) {
            return JsonNodeFactory.instance.arrayNode();
        }
        if (type == Type.Linked.TREE_NODE && value.isInt()) {
            return JsonNodeFactory.instance.arrayNode().add(value);
        }
        if (type != Type.Linked.TREE_NODE || !(value instanceof ArrayNode levels)) {
            return value;
        }
        while (!levels.isEmpty() && levels.get(levels.size() - 1).isNull()) {
            levels.remove(levels.size() - 1);
        }
        return levels;
    }
}
