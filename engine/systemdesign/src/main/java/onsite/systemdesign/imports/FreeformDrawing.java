package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Flow;
import onsite.systemdesign.imports.ImportedDrawing.Group;
import onsite.systemdesign.imports.ImportedDrawing.Link;
import onsite.systemdesign.imports.ImportedDrawing.Note;

/// Reads shapes, texts and arrows that somebody placed by hand, in Excalidraw or draw.io. [Figures] finds the boxes,
/// and this class connects them.
final class FreeformDrawing {
    /// Icons have many elements each. The time to sort them is worse than quadratic.
    static final int ELEMENTS_MAX = 2_000;

    /// Nobody writes this much into a part that has no arrows.
    private static final int NAME_WORDS_MAX = 8;

    private static final int LIFELINE_REACH = 20;

    private final List<Element> arrows;
    private final Figures figures;
    private final Bounds whole;
    private final Map<String, String> labels = new HashMap<>();
    private final List<Connection> connections = new ArrayList<>();

    /// The ids of the loose lines and texts that turned out to be arrows and labels.
    private final Set<String> used = new HashSet<>();

    /// The boxes that an arrow only points at from afar.
    private final Set<Figure> guesses = new HashSet<>();

    private record Connection(Element arrow, Figure start, Figure end) {}

    private FreeformDrawing(List<Element> elements) {
        arrows = elements.stream().filter(each -> each.is("arrow")).toList();
        arrows.forEach(arrow -> labels.put(arrow.id(), arrow.text()));
        List<Element> others = new ArrayList<>();
        for (Element each : elements) {
            if (labels.containsKey(each.container())) {
                labels.merge(each.container(), each.text(), (old, more) -> (old + " " + more).strip());
            } else if (!each.is("arrow")) {
                others.add(each);
            }
        }
        figures = new Figures(others);
        whole = Bounds.around(elements.stream().map(Element::bounds).toList());
    }

    /// @param elements at least one
    /// @throws IllegalArgumentException with a sentence if it's too large
    static ImportedDrawing read(List<Element> elements) {
        if (elements.size() > ELEMENTS_MAX) {
            throw tooManyElements();
        }
        if (elements.stream().filter(each -> each.is("arrow")).count() > 2 * ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        var drawing = new FreeformDrawing(elements);
        drawing.arrows.forEach(drawing::connectArrow);
        drawing.connectLines();
        drawing.figures.all().stream().filter(drawing::isConnected).forEach(drawing.figures::nameIfBlank);
        drawing.labelArrows();
        drawing.collapseContainers();
        return drawing.result();
    }

    static IllegalArgumentException tooManyElements() {
        return new IllegalArgumentException(
                "This drawing is too large: the limit is 2,000 shapes, texts and lines. Copy only the part that you need.");
    }

    private void connectArrow(Element arrow) {
        connect(arrow, figureAt(arrow.startRay(), arrow.start()), figureAt(arrow.endRay(), arrow.end()));
    }

    private Optional<Figure> figureAt(Ray ray, Element.End end) {
        return figures.at(ray.origin(), end.boundTo())
                .or(() -> figures.aimedAt(ray).map(this::guessed))
                .or(() -> figures.textAt(ray));
    }

    private Figure guessed(Figure figure) {
        guesses.add(figure);
        return figure;
    }

    /// A plain line from one named box to another is an arrow, too.
    private void connectLines() {
        Predicate<Figure> isNamedBox = figure -> figure.hasText() && !figures.isContainer(figure);
        for (Element line : figures.loose()) {
            if (line.is("line") && !isLifeline(line)) {
                connect(
                        line,
                        figures.at(line.points().getFirst(), "").filter(isNamedBox),
                        figures.at(line.points().getLast(), "").filter(isNamedBox));
            }
        }
    }

    /// In a sequence diagram, the arrows end on long vertical lines, and not on boxes.
    private boolean isLifeline(Element line) {
        return line.is("line")
                && line.bounds().height() > 20 * line.bounds().width()
                && arrows.stream().anyMatch(arrow -> !used.contains(arrow.id()) && endsOn(arrow, line));
    }

    private static boolean endsOn(Element arrow, Element line) {
        return Stream.of(arrow.points().getFirst(), arrow.points().getLast())
                .anyMatch(end -> line.bounds().distanceTo(end) < LIFELINE_REACH);
    }

    private void connect(Element arrow, Optional<Figure> start, Optional<Figure> end) {
        if (start.isPresent() && end.isPresent() && (arrow.is("arrow") || !start.equals(end))) {
            connections.add(new Connection(arrow, start.get(), end.get()));
            used.add(arrow.id());
        }
    }

    /// A short text beside an arrow without a label is its label.
    private void labelArrows() {
        for (Element text : figures.loose()) {
            if (Figures.isCaption(text)) {
                Figures.nearest(connections, each -> 2 * each.arrow().pathDistanceTo(text.bounds()), _ -> true)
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
        for (Figure outer : figures.all()) {
            List<Figure> inner = figures.inside(outer);
            if (!outer.isFrame()
                    && outer.hasText()
                    && isConnected(outer)
                    && inner.stream().noneMatch(this::isConnected)) {
                inner.forEach(each -> figures.merge(outer, each));
            }
        }
    }

    private boolean isConnected(Figure figure) {
        return connections.stream()
                .anyMatch(each -> each.start().equals(figure) || each.end().equals(figure));
    }

    private ImportedDrawing result() {
        List<Box> boxes = new ArrayList<>();
        List<Note> notes = new ArrayList<>();
        List<Figure> containers = new ArrayList<>();
        List<Element> unread = new ArrayList<>();
        for (Figure figure : figures.all()) {
            if (figures.isContainer(figure)) {
                containers.add(figure);
            } else if (isConnected(figure) || (figure.hasText() && isName(figure.text()))) {
                boxes.add(new Box(
                        figure.id(), figure.text(), figure.isCylinder(), figure.icon(), position(figure.bounds())));
            } else if (figure.hasText()) {
                notes.add(new Note(figure.text(), position(figure.bounds())));
            } else {
                unread.add(figure.elements().getFirst());
            }
        }
        for (Element each :
                Stream.concat(figures.loose().stream(), arrows.stream()).toList()) {
            if (!used.contains(each.id())) {
                String text = labels.getOrDefault(each.id(), each.text());
                if (!text.isEmpty()) {
                    notes.add(new Note(text, position(each.bounds())));
                }
                unread.add(each);
            }
        }
        if (boxes.size() > ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        Set<String> boxIds = boxes.stream().map(Box::id).collect(Collectors.toSet());
        List<Group> groups =
                containers.stream().map(each -> group(each, boxIds)).toList();
        List<Link> links = connections.stream().map(this::link).toList();
        return new ImportedDrawing(boxes, groups, links, notes, skipped(unread), remarks(), Flow.DOWN);
    }

    private List<String> remarks() {
        List<String> names = figures.all().stream()
                .filter(figure -> guesses.contains(figure) && isConnected(figure))
                .map(figure -> BoxText.of(figure.text()).name())
                .toList();
        if (names.isEmpty()) {
            return List.of();
        }
        String question = names.size() == 1
                ? "Should the loose arrow near %s reach it?"
                : "Should the loose arrows near %s reach them?";
        return List.of(question.formatted(Phrases.names(names)) + " Onsite assumed so.");
    }

    private static boolean isName(String text) {
        return text.split("\\s+", -1).length <= NAME_WORDS_MAX
                && text.codePoints().anyMatch(Character::isLetter);
    }

    private Group group(Figure container, Set<String> boxIds) {
        Bounds bounds = container.bounds();
        List<String> members = figures.inside(container).stream()
                .map(Figure::id)
                .filter(boxIds::contains)
                .toList();
        return new Group(
                container.id(),
                container.text(),
                members,
                position(Bounds.point(bounds.center().left(), bounds.top())));
    }

    private Link link(Connection connection) {
        Element arrow = connection.arrow();
        String label = labels.getOrDefault(arrow.id(), "");
        boolean isTwoWay = arrow.is("line") || arrow.isTwoWay();
        return arrow.isBackward() && !isTwoWay
                ? new Link(connection.end().id(), connection.start().id(), label, false)
                : new Link(connection.start().id(), connection.end().id(), label, isTwoWay);
    }

    private Optional<Position> position(Bounds bounds) {
        return Optional.of(bounds.positionIn(whole));
    }

    private List<String> skipped(List<Element> unread) {
        List<String> skipped = new ArrayList<>();
        List<Element> lifelines = unread.stream().filter(this::isLifeline).toList();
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
        long shapes = unread.size() - count(unread, "arrow", "image", "freedraw", "draw", "line", "text", "note");
        skipped.addAll(ImportedDrawing.counted(shapes, "a shape without text", "shapes without text"));
        return skipped;
    }

    private static long count(List<Element> elements, String... types) {
        return elements.stream().filter(each -> each.is(types)).count();
    }
}
