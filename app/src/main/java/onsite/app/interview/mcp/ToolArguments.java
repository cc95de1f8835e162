package onsite.app.interview.mcp;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Json;
import org.jspecify.annotations.Nullable;

/// A call's arguments. A missing one is empty.
record ToolArguments(Map<String, Object> values) {
    private static final String NOT_FIELDS = "Pass fields as a JSON object, such as {\"step\": \"design\"}.";

    /// Objects with arbitrary keys. Their schemas say `string`, because some Gemini clients refuse an object without
    /// declared properties. Callers may send either.
    private static final Set<String> OBJECTS = Set.of("turn", "fields", "reply");

    /// Brings the arguments into the shape of their schema. Many models send null for what they leave out.
    static ToolArguments of(@Nullable Map<String, Object> sent) {
        Map<String, Object> values = new HashMap<>(Objects.requireNonNullElse(sent, Map.of()));
        values.values().removeIf(Objects::isNull);
        values.replaceAll(ToolArguments::normalized);
        return new ToolArguments(values);
    }

    private static Object normalized(String name, Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(each -> Objects.toString(each, "")).toList();
        }
        return value instanceof Map && OBJECTS.contains(name)
                ? Json.MAPPER.valueToTree(value).toString()
                : value;
    }

    String text(String name) {
        return Objects.toString(values.get(name), "");
    }

    String text(String name, String usual) {
        return text(name).isBlank() ? usual : text(name);
    }

    int number(String name, int usual) {
        return values.get(name) instanceof Number number ? number.intValue() : usual;
    }

    List<String> texts(String name) {
        return values.get(name) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /// The form of an action: its `fields`, and `turn`.
    Map<String, String> fields() {
        JsonNode given;
        try {
            given = Json.MAPPER.readTree(text("fields", "{}"));
        } catch (JsonProcessingException e) {
            throw new BadInputException(NOT_FIELDS, e);
        }
        if (!given.isObject() && !given.isNull()) {
            throw new BadInputException(NOT_FIELDS);
        }
        Map<String, String> fields = new HashMap<>(Map.of("turn", text("turn")));
        given.forEachEntry(
                (name, value) -> fields.put(name, value.isContainerNode() ? value.toString() : value.asText("")));
        return fields;
    }
}
