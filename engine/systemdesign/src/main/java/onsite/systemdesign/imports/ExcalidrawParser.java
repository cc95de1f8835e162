package onsite.systemdesign.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.systemdesign.imports.Element.End;
import onsite.systemdesign.imports.Element.Tip;

/// Reads the JSON of an [Excalidraw](https://docs.excalidraw.com/docs/codebase/json-schema) file or clipboard. Files
/// of every age lack some keys, so each has a default.
final class ExcalidrawParser {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ExcalidrawParser() {}

    /// @throws IllegalArgumentException with a sentence if it's damaged, empty or too large
    static ImportedDrawing parse(String json) {
        Map<String, Element> elements = new LinkedHashMap<>();
        try {
            for (JsonNode each : JSON.readTree(json).path("elements")) {
                String id = each.path("id").asText("");
                Element element =
                        element(id.isEmpty() || elements.containsKey(id) ? "element " + elements.size() : id, each);
                boolean isBlank = element.is("text") && element.text().isEmpty();
                if (!each.path("isDeleted").asBoolean() && !isBlank) {
                    elements.put(element.id(), element);
                }
            }
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("This Excalidraw drawing is incomplete. Copy or save it again.", e);
        }
        if (elements.isEmpty()) {
            throw new IllegalArgumentException("This Excalidraw drawing is empty.");
        }
        return FreeformDrawing.read(List.copyOf(elements.values()));
    }

    private static Element element(String id, JsonNode json) {
        List<Bounds> points = points(json);
        List<String> groups = new ArrayList<>();
        json.path("groupIds").forEach(group -> groups.addFirst(group.asText("")));
        return new Element(
                id,
                json.path("type").asText(""),
                text(json),
                "",
                json.path("containerId").asText(""),
                groups,
                points,
                Bounds.around(points),
                end(json, "start"),
                end(json, "end"));
    }

    private static List<Bounds> points(JsonNode json) {
        double x = json.path("x").asDouble();
        double y = json.path("y").asDouble();
        List<Bounds> points = new ArrayList<>();
        for (JsonNode point : json.path("points")) {
            points.add(
                    Bounds.point(x + point.path(0).asDouble(), y + point.path(1).asDouble()));
        }
        if (points.isEmpty()) {
            points.add(Bounds.point(x, y));
            points.add(Bounds.point(
                    x + json.path("width").asDouble(), y + json.path("height").asDouble()));
        }
        return points;
    }

    /// A text as it was typed, a frame's name, or the label that a generated drawing puts on a shape; may be empty.
    private static String text(JsonNode json) {
        return Stream.of("/originalText", "/text", "/label/text", "/name")
                .map(path -> json.at(path).asText("").strip())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// @param end `start` or `end`
    private static End end(JsonNode json, String end) {
        String boundTo = json.path(end + "Binding")
                .path("elementId")
                .asText(json.path(end).path("id").asText(""));
        JsonNode head = json.path(end + "Arrowhead");
        if (head.isNull() || (head.isMissingNode() && end.equals("start"))) {
            return new End(boundTo, Tip.NONE);
        }
        return new End(boundTo, head.asText("").matches("|arrow|triangle.*") ? Tip.HEAD : Tip.MARK);
    }
}
