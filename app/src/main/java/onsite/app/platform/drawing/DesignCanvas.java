package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.drawing.LayeredGraphLayout.Box;
import onsite.app.platform.drawing.LayeredGraphLayout.Direction;
import onsite.app.platform.drawing.LayeredGraphLayout.Edge;
import onsite.app.platform.drawing.LayeredGraphLayout.Node;
import onsite.app.platform.drawing.LayeredGraphLayout.Spacing;
import onsite.app.platform.text.TextLayout;
import onsite.systemdesign.DiagramShapeExtractor;
import onsite.systemdesign.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.DiagramShapeExtractor.Shape;
import onsite.systemdesign.MetricFormat;

/// A system design as boxes and lines.
///
/// @param words the description for screen readers
public record DesignCanvas(String width, String height, List<Component> components, List<Line> lines, String words) {
    private static final String CLIENTS = " clients";
    private static final Map<String, String> FREE = Map.of("memory", "in each server", "external", "not ours");
    private static final Map<String, String> FALLBACK = Map.of("for", "fallback", "wait", "false");
    private static final int LETTERS_MAX = 17;

    /// Limit on components plus arrows. Layout time grows much faster than linearly.
    public static final int SIZE_MAX = 300;

    private static final double WIDTH = 152;
    private static final double HEIGHT = 48;
    private static final double BAR = 128;

    /// @param name as in the text; empty for clients
    /// @param note such as `4 machines` or `58% busy`
    /// @param state `full` or empty
    /// @param bar the width of the utilization bar; empty without a run
    public record Component(
            String name, String label, String note, String state, String bar, boolean selected, String x, String y) {}

    /// @param waits whether the call is synchronous
    /// @param name see [#arrow]; empty if it comes from the clients, or leads to a fallback
    /// @param policy such as `5ms, optional`; may be empty
    /// @param words the description for screen readers
    public record Line(
            String path,
            String label,
            String x,
            String y,
            boolean waits,
            String name,
            String policy,
            String words,
            boolean selected) {}

    /// The name under which a call can be selected.
    public static String arrow(String from, String to) {
        return from + ">" + to;
    }

    /// Whether [#of] would leave the picture empty.
    public static boolean isTooLarge(String text) {
        List<Shape> shapes = DiagramShapeExtractor.of(text).orElse(List.of());
        int arrows = shapes.stream().mapToInt(shape -> shape.arrows().size()).sum();
        return shapes.size() + arrows + DiagramShapeExtractor.entries(text).size() > SIZE_MAX;
    }

    /// @param selected the name of a component or an [#arrow]; may be empty
    /// @param busy each component's utilization in a run; empty to show their sizes
    public static DesignCanvas of(String text, String selected, Map<String, Double> busy) {
        if (isTooLarge(text)) {
            return new DesignCanvas(
                    "0",
                    "0",
                    List.of(),
                    List.of(),
                    "This design is too large to draw: the limit is " + SIZE_MAX + " parts and arrows.");
        }
        List<Shape> shapes = DiagramShapeExtractor.of(text).orElse(List.of());
        List<String> names = shapes.stream().map(Shape::name).toList();
        List<Node> nodes = new ArrayList<>();
        List<Edge> edges = new ArrayList<>();
        List<Arrow> arrows = new ArrayList<>(DiagramShapeExtractor.entries(text));
        arrows.removeIf(entry -> !names.contains(entry.to()));
        arrows.forEach(entry -> edges.add(new Edge(CLIENTS, entry.to())));
        if (!arrows.isEmpty()) {
            nodes.add(new Node(CLIENTS, WIDTH, HEIGHT));
        }
        for (Shape shape : byName(shapes).values()) {
            nodes.add(new Node(shape.name(), WIDTH, HEIGHT));
            for (Arrow arrow : shape.arrows()) {
                if (names.contains(arrow.to()) && !arrow.to().equals(shape.name())) {
                    edges.add(new Edge(shape.name(), arrow.to()));
                    arrows.add(arrow);
                }
            }
            for (String fallback : fallbacks(shape)) {
                if (names.contains(fallback) && !fallback.equals(shape.name())) {
                    edges.add(new Edge(shape.name(), fallback));
                    arrows.add(new Arrow(fallback, FALLBACK, false));
                }
            }
        }
        LayeredGraphLayout drawing = LayeredGraphLayout.of(nodes, edges, Direction.DOWN, new Spacing(40, 16, 14));
        Map<String, Shape> byName = byName(shapes);
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < arrows.size(); i++) {
            lines.add(line(drawing.lines().get(i), edges.get(i), arrows.get(i), selected));
        }
        List<Component> components = drawing.boxes().stream()
                .map(box -> component(box, Optional.ofNullable(byName.get(box.id())), selected, busy))
                .toList();
        String words = edges.stream()
                .map(edge ->
                        (edge.from().equals(CLIENTS) ? "Clients call " : MetricFormat.label(edge.from()) + " calls ")
                                + MetricFormat.label(edge.to()))
                .collect(Collectors.joining(", ", "A design: ", "."));
        return new DesignCanvas(
                LayeredGraphLayout.number(Math.ceil(drawing.width())),
                LayeredGraphLayout.number(Math.ceil(drawing.height())),
                components,
                lines,
                words);
    }

    /// The parts that it only calls after another call has failed.
    private static List<String> fallbacks(Shape shape) {
        return shape.arrows().stream()
                .map(arrow -> arrow.setting("fallback"))
                .filter(name ->
                        shape.arrows().stream().noneMatch(arrow -> arrow.to().equals(name)))
                .distinct()
                .toList();
    }

    private static Map<String, Shape> byName(List<Shape> shapes) {
        return shapes.stream().collect(Collectors.toMap(Shape::name, each -> each, (a, _) -> a, LinkedHashMap::new));
    }

    /// Puts the label at the arrow's head, because several arrows may share a starting point.
    private static Line line(LayeredGraphLayout.Line drawn, Edge edge, Arrow arrow, String selected) {
        boolean isCall = !edge.from().equals(CLIENTS) && !arrow.settings().equals(FALLBACK);
        String name = isCall ? arrow(edge.from(), edge.to()) : "";
        var end = drawn.points().getLast();
        return new Line(
                drawn.path(),
                arrow.label(),
                LayeredGraphLayout.number(end.x() + 6),
                LayeredGraphLayout.number(end.y() - (arrow.policy().isEmpty() ? 14 : 20)),
                arrow.waits(),
                name,
                arrow.policy(),
                "Call from " + MetricFormat.label(edge.from()) + " to " + MetricFormat.label(edge.to())
                        + (arrow.policy().isEmpty() ? "" : ": " + arrow.policy()),
                isCall && name.equals(selected));
    }

    private static Component component(Box box, Optional<Shape> shape, String selected, Map<String, Double> all) {
        String x = LayeredGraphLayout.number(box.x());
        String y = LayeredGraphLayout.number(box.y());
        if (shape.isEmpty()) {
            return new Component("", "Clients", "", "", "", false, x, y);
        }
        Shape part = shape.get();
        boolean isFree = FREE.containsKey(part.setting("kind"));
        Optional<Double> busy = isFree ? Optional.empty() : Optional.ofNullable(all.get(box.id()));
        String label = TextLayout.cut(MetricFormat.label(part.name()), LETTERS_MAX);
        String note = busy.map(DesignCanvas::busy).orElseGet(() -> note(part));
        String state = busy.orElse(0.0) > 0.97 ? "full" : "";
        String bar = busy.map(share -> LayeredGraphLayout.number(BAR * Math.min(1, share)))
                .orElse("");
        return new Component(part.name(), label, note, state, bar, box.id().equals(selected), x, y);
    }

    private static String busy(double share) {
        return share < 0.005 ? "under 1% busy" : Math.round(100 * share) + "% busy";
    }

    private static String note(Shape shape) {
        String noun = shape.setting("machines").isEmpty() ? "server" : "machine";
        String count = shape.setting(noun + "s");
        return FREE.getOrDefault(
                shape.setting("kind"), count.isEmpty() ? "" : count + " " + noun + (count.equals("1") ? "" : "s"));
    }
}
