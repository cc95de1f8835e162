package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.drawing.LayeredGraphLayout.Direction;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;

/// A system design as shapes and arrows, for the whiteboard and for every picture of it.
///
/// @param selected the id of a shape or an [#arrow]; may be empty
/// @param words the description for screen readers
public record DesignCanvas(
        int left,
        int top,
        int width,
        int height,
        List<Placed> shapes,
        List<Line> lines,
        String selected,
        String words) {
    /// Limit on shapes plus arrows. Layout time grows much faster than linearly.
    public static final int SIZE_MAX = 300;

    private static final int MARGIN = 4;

    /// A shape at its position.
    public record Placed(CanvasShape shape, Position at) {}

    /// A routed arrow.
    ///
    /// @param x and `y` are the center of its label
    public record Line(CanvasArrow arrow, String path, int x, int y) {
        public int baseline(int row) {
            return y - arrow.labelHeight() / 2 + row * CanvasArrow.ROW_HEIGHT + 10;
        }
    }

    /// The id under which a call can be selected.
    public static String arrow(String from, String to) {
        return from + ">" + to;
    }

    /// Whether [#of] would leave the picture empty.
    public static boolean isTooLarge(String text) {
        List<Shape> shapes = DiagramShapeExtractor.of(text).orElse(List.of());
        int arrows = shapes.stream().mapToInt(shape -> shape.arrows().size()).sum();
        return shapes.size()
                        + arrows
                        + Math.max(
                                DiagramShapeExtractor.entries(text).size(),
                                ClientArrow.all(text).size())
                        + DiagramNotes.of(text).size()
                > SIZE_MAX;
    }

    /// @param busy each component's utilization in a run; empty to show their sizes
    public static DesignCanvas of(String text, String selected, Map<String, Double> busy) {
        return of(text, selected, busy, Direction.DOWN, false);
    }

    /// In an interview, requests may enter along any arrow from the clients, and not only at the file's `entry`.
    public static DesignCanvas inInterview(String text, String selected, Map<String, Double> busy) {
        return of(text, selected, busy, Direction.DOWN, true);
    }

    /// @param why a sentence
    public static DesignCanvas empty(String why) {
        return new DesignCanvas(0, 0, 0, 0, List.of(), List.of(), "", why);
    }

    /// Lays a design out afresh, in the direction that fills a board best.
    ///
    /// @param board the board's width and height
    public static DesignCanvas tidied(String text, Position board) {
        return Stream.of(Direction.values())
                .map(direction -> tidied(text, direction))
                .min(Comparator.comparingDouble(
                        it -> Math.max((double) it.width / board.x(), (double) it.height / board.y())))
                .orElseThrow();
    }

    static DesignCanvas tidied(String text, Direction direction) {
        return of(DiagramLayout.without(text), "", Map.of(), direction, false);
    }

    private static DesignCanvas of(
            String text, String selected, Map<String, Double> busy, Direction direction, boolean entersAnywhere) {
        if (isTooLarge(text)) {
            return empty("This design is too large to draw: the limit is " + SIZE_MAX + " parts and arrows.");
        }
        Map<String, Shape> parts = new LinkedHashMap<>();
        DiagramShapeExtractor.of(text).orElse(List.of()).forEach(part -> parts.putIfAbsent(part.name(), part));
        List<CanvasShape> shapes = new ArrayList<>(List.of(CanvasShape.clients()));
        parts.forEach((name, part) -> shapes.add(CanvasShape.part(part, Optional.ofNullable(busy.get(name)))));
        DiagramNotes.of(text).forEach((id, note) -> shapes.add(CanvasShape.note(id, note)));
        List<CanvasArrow> arrows = CanvasArrow.all(text, parts, entersAnywhere);
        Map<String, Position> positions = new CanvasPlacement(shapes, arrows).around(DiagramLayout.of(text), direction);
        return routed(
                shapes.stream()
                        .map(shape -> new Placed(shape, Objects.requireNonNull(positions.get(shape.id()))))
                        .toList(),
                arrows,
                selected);
    }

    private static DesignCanvas routed(List<Placed> shapes, List<CanvasArrow> arrows, String selected) {
        Map<String, CanvasBox> boxes = new LinkedHashMap<>();
        shapes.forEach(each -> boxes.put(each.shape().id(), CanvasBox.of(each.shape(), each.at())));
        var router = new CanvasRouter(List.copyOf(boxes.values()));
        List<Line> lines = new ArrayList<>();
        for (CanvasArrow arrow : arrows) {
            lines.add(router.route(
                    arrow,
                    Objects.requireNonNull(boxes.get(arrow.from())),
                    Objects.requireNonNull(boxes.get(arrow.to()))));
        }
        String words = Stream.concat(
                        arrows.stream().map(CanvasArrow::words),
                        shapes.stream().skip(1).map(each -> each.shape().words()))
                .collect(Collectors.joining(". ", "A design: ", "."));
        CanvasBox bounds = router.bounds();
        int width = (int) bounds.width() + 2 * MARGIN;
        int height = (int) bounds.height() + 2 * MARGIN;
        return new DesignCanvas(
                (int) bounds.x() - width / 2,
                (int) bounds.y() - height / 2,
                width,
                height,
                shapes,
                lines,
                selected,
                words);
    }

    /// The position of every shape, by id.
    public Map<String, Position> positions() {
        Map<String, Position> positions = new LinkedHashMap<>();
        shapes.forEach(each -> positions.put(each.shape().id(), each.at()));
        return positions;
    }

    public Optional<Placed> shape(String id) {
        return shapes.stream().filter(each -> each.shape().id().equals(id)).findFirst();
    }
}
