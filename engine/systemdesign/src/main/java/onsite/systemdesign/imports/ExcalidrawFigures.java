package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// Sorts the shapes and texts of an Excalidraw drawing into figures, by their bindings, groups and distances.
final class ExcalidrawFigures {
    /// In pixels: how far a caption may be from its icon, and an arrow's loose end from its box.
    private static final int REACH = 45;

    /// A longer text is a note, and never a caption or a box.
    private static final int CAPTION_MAX = 60;

    private final List<ExcalidrawFigure> figures = new ArrayList<>();
    private final List<ExcalidrawElement> loose = new ArrayList<>();

    /// @param elements without arrows and their labels
    ExcalidrawFigures(List<ExcalidrawElement> elements) {
        findShapes(elements);
        placeBoundTexts();
        placeLooseTexts();
        absorbDecorations();
    }

    List<ExcalidrawFigure> all() {
        return List.copyOf(figures);
    }

    /// The texts and strokes that belong to no figure.
    List<ExcalidrawElement> loose() {
        return List.copyOf(loose);
    }

    /// The figures with text inside this one.
    List<ExcalidrawFigure> inside(ExcalidrawFigure outer) {
        return figures.stream()
                .filter(each -> outer.bounds().surrounds(each.bounds()) && each.hasText())
                .toList();
    }

    boolean isContainer(ExcalidrawFigure figure) {
        return figure.isFrame() || !inside(figure).isEmpty();
    }

    void merge(ExcalidrawFigure into, ExcalidrawFigure other) {
        into.absorb(other);
        figures.remove(other);
    }

    /// The figure at one end of an arrow. A loose text that the arrow points at becomes one.
    ///
    /// @param boundTo an element's id; may be empty
    Optional<ExcalidrawFigure> at(Bounds point, String boundTo) {
        return figures.stream()
                .filter(each -> each.has(boundTo))
                .findFirst()
                .or(() -> nearest(figures, each -> each.bounds().distanceTo(point), each -> !isContainer(each))
                        .filter(_ -> loose.stream().noneMatch(text -> text.id().equals(boundTo))))
                .or(() -> loose.stream()
                        .filter(each -> each.id().equals(boundTo))
                        .findFirst()
                        .map(this::promote))
                .or(() -> nearest(figures, each -> each.bounds().distanceFromOutline(point), _ -> true));
    }

    /// The short loose text at a point, as a new figure.
    Optional<ExcalidrawFigure> textAt(Bounds point) {
        return nearest(loose, each -> 2 * each.bounds().distanceTo(point), ExcalidrawFigures::isCaption)
                .map(this::promote);
    }

    /// A shape with arrows needs a name, so a text beside it will do.
    void nameIfBlank(ExcalidrawFigure figure) {
        if (!figure.hasText() && !isContainer(figure)) {
            nearest(loose, each -> figure.bounds().distanceTo(each.bounds()), ExcalidrawFigures::isCaption)
                    .ifPresent(caption -> label(figure, caption));
        }
    }

    private ExcalidrawFigure promote(ExcalidrawElement text) {
        var figure = new ExcalidrawFigure(List.of(text));
        loose.remove(text);
        figures.add(figure);
        return figure;
    }

    /// An icon is the outermost group with at most one text. A group with more is several things that move together.
    private void findShapes(List<ExcalidrawElement> elements) {
        Map<String, Integer> texts = new LinkedHashMap<>();
        elements.stream()
                .filter(each -> !each.text().isEmpty())
                .forEach(text -> text.groups().forEach(group -> texts.merge(group, 1, Integer::sum)));
        Map<String, List<ExcalidrawElement>> icons = new LinkedHashMap<>();
        for (ExcalidrawElement each : elements) {
            String icon = each.groups().stream()
                    .filter(group -> texts.getOrDefault(group, 0) <= 1)
                    .findFirst()
                    .map(group -> "group " + group)
                    .orElse(each.id());
            icons.computeIfAbsent(icon, _ -> new ArrayList<>()).add(each);
        }
        for (List<ExcalidrawElement> icon : icons.values()) {
            if (icon.size() > 1 || icon.getFirst().isShape() || icon.getFirst().isFrame()) {
                figures.add(new ExcalidrawFigure(icon));
            } else {
                loose.addAll(icon);
            }
        }
    }

    private void placeBoundTexts() {
        for (ExcalidrawElement text : loose()) {
            figures.stream()
                    .filter(each -> each.has(text.container()))
                    .findFirst()
                    .ifPresent(figure -> label(figure, text));
        }
    }

    private void placeLooseTexts() {
        // Small shapes get their texts first, which shows whether a large one is a container.
        List<ExcalidrawFigure> bySize = figures.stream()
                .sorted(Comparator.comparingDouble(each -> each.bounds().area()))
                .toList();
        for (ExcalidrawFigure figure : bySize) {
            Bounds bounds = figure.bounds();
            List<ExcalidrawElement> within = loose.stream()
                    .filter(each ->
                            each.is("text") && bounds.distanceTo(each.bounds().center()) == 0)
                    .sorted(Comparator.comparingDouble(each -> each.bounds().top()))
                    .toList();
            if (!isContainer(figure)) {
                within.forEach(text -> label(figure, text));
            } else if (!figure.hasText()) {
                within.stream()
                        .filter(each -> isCaption(each) && each.bounds().top() - bounds.top() < REACH)
                        .findFirst()
                        .ifPresent(title -> label(figure, title));
            }
            if (!figure.hasText() && !isDecoration(figure)) {
                nearest(loose, each -> bounds.distanceTo(each.bounds()), each -> isCaptionOf(figure, each))
                        .ifPresent(caption -> label(figure, caption));
            }
        }
    }

    /// A caption is above or below its icon, and not written in another shape.
    private boolean isCaptionOf(ExcalidrawFigure figure, ExcalidrawElement text) {
        Bounds words = text.bounds();
        return isCaption(text)
                && words.left() < figure.bounds().right()
                && words.right() > figure.bounds().left()
                && figures.stream()
                        .noneMatch(other -> other.bounds().distanceTo(words.center()) == 0
                                && !other.bounds().surrounds(figure.bounds()));
    }

    private boolean isDecoration(ExcalidrawFigure figure) {
        return decorated(figure).isPresent();
    }

    private Optional<ExcalidrawFigure> decorated(ExcalidrawFigure blank) {
        return figures.stream()
                .filter(each -> each.bounds().distanceTo(blank.bounds()) == 0 && each.hasText() && !isContainer(each))
                .findFirst();
    }

    /// A blank shape that overlaps a box belongs to it, like a stack of copies, or a cylinder's lid.
    private void absorbDecorations() {
        for (ExcalidrawFigure blank : all()) {
            if (!blank.hasText() && !isContainer(blank)) {
                decorated(blank).ifPresent(box -> merge(box, blank));
            }
        }
    }

    private void label(ExcalidrawFigure figure, ExcalidrawElement text) {
        figure.label(text);
        loose.remove(text);
    }

    static boolean isCaption(ExcalidrawElement element) {
        return element.is("text")
                && element.text().length() <= CAPTION_MAX
                && element.text().codePoints().anyMatch(Character::isLetter);
    }

    /// The closest one within reach.
    static <T> Optional<T> nearest(List<T> all, ToDoubleFunction<T> distance, Predicate<T> isWanted) {
        return all.stream()
                .filter(each -> distance.applyAsDouble(each) <= REACH)
                .filter(isWanted)
                .min(Comparator.comparingDouble(distance));
    }
}
