package onsite.systemdesign.imports;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/// One entry of an Excalidraw drawing's `elements`. Files of every age lack some keys, so each has a default.
record ExcalidrawElement(String id, JsonNode json, Bounds bounds, List<Bounds> points) {
    static ExcalidrawElement of(String id, JsonNode json) {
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
        return new ExcalidrawElement(id, json, Bounds.around(points), List.copyOf(points));
    }

    boolean is(String... types) {
        return List.of(types).contains(json.path("type").asText(""));
    }

    /// Whether it has an inside that text can be written in.
    boolean isShape() {
        boolean isPolygon = is("line") && points.size() > 3 && points.getFirst().distanceTo(points.getLast()) < 10;
        return isPolygon || is("rectangle", "ellipse", "diamond", "image", "embeddable", "iframe");
    }

    boolean isFrame() {
        return is("frame", "magicframe");
    }

    /// A text as it was typed, a frame's name, or the label that a generated drawing puts on a shape; may be empty.
    String text() {
        return List.of("/originalText", "/text", "/label/text", "/name").stream()
                .map(path -> json.at(path).asText("").strip())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// The id of the shape or arrow that this text is bound to; may be empty.
    String container() {
        return json.path("containerId").asText("");
    }

    /// Outermost first.
    List<String> groups() {
        List<String> groups = new ArrayList<>();
        json.path("groupIds").forEach(group -> groups.addFirst(group.asText("")));
        return groups;
    }

    /// The id of the element that an end is bound to; may be empty.
    ///
    /// @param end `start` or `end`
    String boundTo(String end) {
        return json.path(end + "Binding")
                .path("elementId")
                .asText(json.path(end).path("id").asText(""));
    }

    /// @param end `start` or `end`
    boolean hasHead(String end) {
        JsonNode head = json.path(end + "Arrowhead");
        return head.isMissingNode() ? end.equals("end") : !head.isNull();
    }

    /// The distance between its path and a rectangle, measured at 20 points of each segment.
    double pathDistanceTo(Bounds other) {
        double least = Double.POSITIVE_INFINITY;
        for (int i = 1; i < points.size(); i++) {
            Bounds from = points.get(i - 1);
            Bounds to = points.get(i);
            for (int step = 0; step < 20; step++) {
                double share = (step + 0.5) / 20;
                Bounds point = Bounds.point(
                        from.left() + share * (to.left() - from.left()), from.top() + share * (to.top() - from.top()));
                least = Math.min(least, point.distanceTo(other));
            }
        }
        return least;
    }
}
