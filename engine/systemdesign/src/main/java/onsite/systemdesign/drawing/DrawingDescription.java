package onsite.systemdesign.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;

/// Lists a drawing's boxes, arrows and notes, for a reader who doesn't know the format. Adds no defaults and no
/// guesses, so all of it is the candidate's work.
public final class DrawingDescription {
    private static final Map<String, String> TERMS = Map.of(
            "shardKey", "shard key",
            "hot", "hot key",
            "every", "runs every",
            "hits", "hit rate",
            "for", "for requests",
            "wait", "caller waits",
            "key", "idempotency key",
            "share", "share of requests");

    private DrawingDescription() {}

    /// Empty if nothing is drawn. A text that isn't YAML stays as it is.
    public static String of(String drawing) {
        Optional<List<Shape>> shapes = DiagramShapeExtractor.of(drawing);
        if (shapes.isEmpty()) {
            return drawing.strip();
        }
        List<String> lines = new ArrayList<>();
        shapes.get().forEach(shape -> lines.add(box(shape)));
        for (ClientArrow arrow : ClientArrow.all(drawing)) {
            String types = arrow.startsAtClients()
                    ? String.join(" ", arrow.requestTypes(drawing)).strip()
                    : "";
            lines.add(arrow.ends() + settings(Map.of("label", arrow.label(), "for", types)));
        }
        shapes.get().forEach(shape -> shape.arrows().forEach(arrow -> lines.add(arrow(shape, arrow))));
        DiagramNotes.of(drawing).values().forEach(note -> lines.add("Note: " + note));
        return String.join("\n", lines);
    }

    private static String box(Shape shape) {
        var written = new TreeMap<>(shape.settings());
        written.keySet().removeIf(key -> key.equals("kind") || !DrawingAnnotations.isWritten(shape, key));
        return shape.name() + " [" + shape.type().kind().id() + "]" + settings(written);
    }

    private static String arrow(Shape from, Arrow arrow) {
        var written = new TreeMap<>(arrow.settings());
        written.remove("to");
        return from.name() + " → " + arrow.to() + (arrow.misses() ? ", on a miss" : "") + settings(written);
    }

    private static String settings(Map<String, String> settings) {
        String text = new TreeMap<>(settings)
                .entrySet().stream()
                        .filter(each -> !each.getValue().isBlank())
                        .map(each -> TERMS.getOrDefault(each.getKey(), each.getKey()) + ": " + each.getValue())
                        .collect(Collectors.joining("; "));
        return text.isEmpty() ? "" : " (" + text + ")";
    }
}
