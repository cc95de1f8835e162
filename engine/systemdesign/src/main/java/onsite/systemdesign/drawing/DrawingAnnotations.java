package onsite.systemdesign.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;

/// Lists what a candidate wrote on their drawing, one line for each part, arrow or note. Adds no defaults, so a
/// reader can quote it as their words. Each method returns an empty string if they wrote nothing.
public record DrawingAnnotations(String drawing) {
    private static final List<String> DATA =
            List.of("product", "tables", "shardKey", "topics", "shards", "replicas", "note");
    private static final List<String> ALL =
            Stream.concat(DATA.stream(), Stream.of("hot", "every", "jobs")).toList();
    private static final Map<String, String> TERMS =
            Map.of("shardKey", "shard key", "hot", "hot key", "every", "runs every");

    public String aboutData() {
        return text(DATA, false);
    }

    public String aboutApi() {
        return text(List.of("note"), true);
    }

    public String all() {
        return text(ALL, true);
    }

    /// The parts and arrows that a description of the simulated calls leaves out.
    ///
    /// @param entrances the parts at which requests enter, besides the drawing's own entries
    public String unsimulated(Set<String> entrances) {
        List<Shape> shapes = shapes();
        List<String> parts = shapes.stream()
                .filter(shape -> !shape.isSimulated())
                .map(Shape::name)
                .toList();
        List<String> found = new ArrayList<>(parts);
        for (Shape shape : shapes) {
            for (Arrow arrow : shape.arrows()) {
                if (!shape.isSimulated() || !arrow.isSimulated() || parts.contains(arrow.to())) {
                    found.add(shape.name() + " → " + arrow.to());
                }
            }
        }
        ClientArrow.all(drawing).stream()
                .filter(arrow -> arrow.requestTypes(drawing).isEmpty() && !arrow.isDelivery(drawing))
                .filter(arrow -> !(arrow.startsAtClients() && entrances.contains(arrow.to())))
                .forEach(arrow -> found.add(arrow.ends()));
        return found.isEmpty() ? "" : "Drawn, but not simulated: " + String.join("; ", found) + ".";
    }

    private String text(List<String> keys, boolean withArrows) {
        List<String> lines = new ArrayList<>();
        for (Shape shape : shapes()) {
            List<String> written =
                    keys.stream().filter(key -> isWritten(shape, key)).toList();
            String settings = written.stream()
                    .map(key -> TERMS.getOrDefault(key, key) + ": " + shape.setting(key))
                    .collect(Collectors.joining("; "));
            // A product is picked, not written, so it only explains other words.
            if (!written.isEmpty() && !written.equals(List.of("product"))) {
                lines.add(shape.name() + ", " + settings);
            }
            for (Arrow arrow : shape.arrows()) {
                if (withArrows && !arrow.setting("label").isBlank()) {
                    lines.add(shape.name() + " → " + arrow.to() + ": " + arrow.setting("label"));
                }
            }
        }
        for (ClientArrow arrow : ClientArrow.all(drawing)) {
            if (withArrows && !arrow.label().isBlank()) {
                lines.add(arrow.ends() + ": " + arrow.label());
            }
        }
        DiagramNotes.of(drawing).values().forEach(note -> lines.add("Note: " + note));
        return String.join("\n", lines);
    }

    /// The whiteboard itself fills in the product that a name mentions, and a schedule.
    public static boolean isWritten(Shape shape, String key) {
        return !shape.setting(key).isBlank()
                && switch (key) {
                    case "product" ->
                        shape.type().product().isEmpty()
                                || !shape.type().product().equals(Product.in(shape.name()));
                    case "every" -> !shape.setting(key).equals("1m") || shape.has("jobs");
                    default -> true;
                };
    }

    private List<Shape> shapes() {
        return DiagramShapeExtractor.of(drawing).orElse(List.of());
    }
}
