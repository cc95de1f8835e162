package onsite.systemdesign.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Group;
import onsite.systemdesign.imports.ImportedDrawing.Link;
import onsite.systemdesign.imports.ImportedDrawing.Note;

/// Reads the JSON of an [Excalidraw](https://docs.excalidraw.com/docs/codebase/json-schema) file or clipboard.
/// [ExcalidrawFigures] finds the boxes, and this class connects them.
final class ExcalidrawParser {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Icons have many elements each. The time to sort them is worse than quadratic.
    private static final int ELEMENTS_MAX = 2_000;

    /// Nobody writes this much into a part that has no arrows.
    private static final int NAME_WORDS_MAX = 8;

    private static final int LIFELINE_REACH = 20;

    private final List<ExcalidrawElement> arrows;
    private final ExcalidrawFigures figures;
    private final Bounds whole;
    private final Map<String, String> labels = new HashMap<>();
    private final List<Connection> connections = new ArrayList<>();

    /// The ids of the loose lines and texts that turned out to be arrows and labels.
    private final Set<String> used = new HashSet<>();

    private record Connection(ExcalidrawElement arrow, ExcalidrawFigure start, ExcalidrawFigure end) {}

    private ExcalidrawParser(List<ExcalidrawElement> elements) {
        arrows = elements.stream().filter(each -> each.is("arrow")).toList();
        arrows.forEach(arrow -> labels.put(arrow.id(), arrow.text()));
        List<ExcalidrawElement> others = new ArrayList<>();
        for (ExcalidrawElement each : elements) {
            if (labels.containsKey(each.container())) {
                labels.put(each.container(), each.text());
            } else if (!each.is("arrow")) {
                others.add(each);
            }
        }
        figures = new ExcalidrawFigures(others);
        whole = Bounds.around(elements.stream().map(ExcalidrawElement::bounds).toList());
    }

    /// @throws IllegalArgumentException with a sentence if it's damaged, empty or too large
    static ImportedDrawing parse(String json) {
        var parser = new ExcalidrawParser(elements(json));
        parser.arrows.forEach(parser::connectArrow);
        parser.connectLines();
        parser.figures.all().stream().filter(parser::isConnected).forEach(parser.figures::nameIfBlank);
        parser.labelArrows();
        parser.collapseContainers();
        return parser.drawing();
    }

    private static List<ExcalidrawElement> elements(String json) {
        Map<String, ExcalidrawElement> elements = new LinkedHashMap<>();
        try {
            for (JsonNode each : JSON.readTree(json).path("elements")) {
                String id = each.path("id").asText("");
                var element = ExcalidrawElement.of(
                        id.isEmpty() || elements.containsKey(id) ? "element " + elements.size() : id, each);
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
        if (elements.size() > ELEMENTS_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        return List.copyOf(elements.values());
    }

    private void connectArrow(ExcalidrawElement arrow) {
        Bounds first = arrow.points().getFirst();
        Bounds last = arrow.points().getLast();
        connect(
                arrow,
                figures.at(first, arrow.boundTo("start")).or(() -> figures.textAt(first)),
                figures.at(last, arrow.boundTo("end")).or(() -> figures.textAt(last)));
    }

    /// A plain line from one named box to another is an arrow, too.
    private void connectLines() {
        Predicate<ExcalidrawFigure> isNamedBox = figure -> figure.hasText() && !figures.isContainer(figure);
        for (ExcalidrawElement line : figures.loose()) {
            if (line.is("line") && !isLifeline(line)) {
                connect(
                        line,
                        figures.at(line.points().getFirst(), "").filter(isNamedBox),
                        figures.at(line.points().getLast(), "").filter(isNamedBox));
            }
        }
    }

    /// In a sequence diagram, the arrows end on long vertical lines, and not on boxes.
    private boolean isLifeline(ExcalidrawElement line) {
        return line.is("line")
                && line.bounds().height() > 20 * line.bounds().width()
                && arrows.stream().anyMatch(arrow -> !used.contains(arrow.id()) && endsOn(arrow, line));
    }

    private static boolean endsOn(ExcalidrawElement arrow, ExcalidrawElement line) {
        return Stream.of(arrow.points().getFirst(), arrow.points().getLast())
                .anyMatch(end -> line.bounds().distanceTo(end) < LIFELINE_REACH);
    }

    private void connect(ExcalidrawElement arrow, Optional<ExcalidrawFigure> start, Optional<ExcalidrawFigure> end) {
        if (start.isPresent() && end.isPresent() && (arrow.is("arrow") || !start.equals(end))) {
            connections.add(new Connection(arrow, start.get(), end.get()));
            used.add(arrow.id());
        }
    }

    /// A short text beside an arrow without a label is its label.
    private void labelArrows() {
        for (ExcalidrawElement text : figures.loose()) {
            if (ExcalidrawFigures.isCaption(text)) {
                ExcalidrawFigures.nearest(
                                connections, each -> 2 * each.arrow().pathDistanceTo(text.bounds()), _ -> true)
                        .map(each -> each.arrow().id())
                        .filter(id -> labels.getOrDefault(id, "").isEmpty())
                        .ifPresent(id -> {
                            labels.put(id, text.text());
                            used.add(text.id());
                        });
            }
        }
    }

    /// If arrows only touch the outside of a named shape, it's one part, and the boxes in it are its details.
    private void collapseContainers() {
        for (ExcalidrawFigure outer : figures.all()) {
            List<ExcalidrawFigure> inner = figures.inside(outer);
            if (!outer.isFrame()
                    && outer.hasText()
                    && isConnected(outer)
                    && inner.stream().noneMatch(this::isConnected)) {
                inner.forEach(each -> figures.merge(outer, each));
            }
        }
    }

    private boolean isConnected(ExcalidrawFigure figure) {
        return connections.stream()
                .anyMatch(each -> each.start().equals(figure) || each.end().equals(figure));
    }

    private ImportedDrawing drawing() {
        List<Box> boxes = new ArrayList<>();
        List<Note> notes = new ArrayList<>();
        List<ExcalidrawFigure> containers = new ArrayList<>();
        List<ExcalidrawElement> unread = new ArrayList<>();
        for (ExcalidrawFigure figure : figures.all()) {
            if (figures.isContainer(figure)) {
                containers.add(figure);
            } else if (isConnected(figure) || (figure.hasText() && isName(figure.text()))) {
                boxes.add(new Box(figure.id(), figure.text(), figure.isCylinder(), position(figure.bounds())));
            } else if (figure.hasText()) {
                notes.add(new Note(figure.text(), position(figure.bounds())));
            } else {
                unread.add(figure.elements().getFirst());
            }
        }
        for (ExcalidrawElement each :
                Stream.concat(figures.loose().stream(), arrows.stream()).toList()) {
            if (!used.contains(each.id())) {
                String text = labels.getOrDefault(each.id(), each.text());
                if (!text.isEmpty()) {
                    notes.add(new Note(text, position(each.bounds())));
                }
                unread.add(each);
            }
        }
        List<Group> groups = containers.stream().map(each -> group(each, boxes)).toList();
        return new ImportedDrawing(
                boxes, groups, connections.stream().map(this::link).toList(), notes, skipped(unread));
    }

    private static boolean isName(String text) {
        return text.split("\\s+", -1).length <= NAME_WORDS_MAX
                && text.codePoints().anyMatch(Character::isLetter);
    }

    private Group group(ExcalidrawFigure container, List<Box> boxes) {
        Bounds bounds = container.bounds();
        List<String> members = figures.inside(container).stream()
                .map(ExcalidrawFigure::id)
                .filter(id -> boxes.stream().anyMatch(box -> box.id().equals(id)))
                .toList();
        return new Group(
                container.id(),
                container.text(),
                members,
                position(Bounds.point(bounds.center().left(), bounds.top())));
    }

    private Link link(Connection connection) {
        ExcalidrawElement arrow = connection.arrow();
        String label = labels.getOrDefault(arrow.id(), "");
        boolean isTwoWay = arrow.is("line") || arrow.hasHead("start") == arrow.hasHead("end");
        return arrow.hasHead("start") && !isTwoWay
                ? new Link(connection.end().id(), connection.start().id(), label, false)
                : new Link(connection.start().id(), connection.end().id(), label, isTwoWay);
    }

    private Optional<Position> position(Bounds bounds) {
        return Optional.of(bounds.positionIn(whole));
    }

    private List<String> skipped(List<ExcalidrawElement> unread) {
        List<String> skipped = new ArrayList<>();
        List<ExcalidrawElement> lifelines =
                unread.stream().filter(this::isLifeline).toList();
        if (arrows.stream()
                .anyMatch(arrow ->
                        lifelines.stream().filter(line -> endsOn(arrow, line)).count() > 1)) {
            skipped.add("a sequence diagram");
        }
        skipped.addAll(ImportedDrawing.counted(
                count(unread, "arrow"),
                "an arrow that doesn't connect two boxes",
                "arrows that don't connect two boxes"));
        skipped.addAll(ImportedDrawing.counted(count(unread, "image"), "an image", "images"));
        skipped.addAll(
                ImportedDrawing.counted(count(unread, "freedraw", "draw"), "a freehand stroke", "freehand strokes"));
        skipped.addAll(ImportedDrawing.counted(count(unread, "line"), "a line", "lines"));
        long shapes = unread.size() - count(unread, "arrow", "image", "freedraw", "draw", "line", "text");
        skipped.addAll(ImportedDrawing.counted(shapes, "a shape without text", "shapes without text"));
        return skipped;
    }

    private static long count(List<ExcalidrawElement> elements, String... types) {
        return elements.stream().filter(each -> each.is(types)).count();
    }
}
