package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// Sorts the shapes and texts of a [FreeformDrawing] into figures, by their bindings, groups and distances.
final class Figures {
    /// In pixels: how far a caption may be from its icon, and an arrow's loose end from its box.
    private static final int REACH = 45;

    /// In pixels: how far an arrow may stop before the box that it points at.
    private static final int AIM = 120;

    /// A longer text is a note, and never a caption or a box.
    private static final int CAPTION_MAX = 60;

    private final List<Figure> figures = new ArrayList<>();
    private final List<Element> loose = new ArrayList<>();

    /// @param elements without arrows and their labels
    Figures(List<Element> elements) {
        findShapes(elements);
        placeBoundTexts();
        placeLooseTexts();
        absorbDecorations();
    }

    List<Figure> all() {
        return List.copyOf(figures);
    }

    /// The texts and strokes that belong to no figure.
    List<Element> loose() {
        return List.copyOf(loose);
    }

    /// The figures with content inside this one.
    List<Figure> inside(Figure outer) {
        return figures.stream()
                .filter(each -> outer.bounds().surrounds(each.bounds()) && each.hasContent())
                .toList();
    }

    boolean isContainer(Figure figure) {
        return figure.isFrame()
                || figures.stream().anyMatch(each -> figure.bounds().surrounds(each.bounds()) && each.hasContent());
    }

    void merge(Figure into, Figure other) {
        into.absorb(other);
        figures.remove(other);
    }

    /// The figure at one end of an arrow. A loose text that the arrow points at becomes one.
    ///
    /// @param boundTo an element's id; may be empty
    Optional<Figure> at(Bounds point, String boundTo) {
        return figures.stream()
                .filter(each -> each.has(boundTo))
                .findFirst()
                .or(() -> nearest(figures, each -> each.bounds().distanceTo(point), each -> !isContainer(each))
                        .map(box -> containerAt(point, box).orElse(box))
                        .filter(_ -> loose.stream().noneMatch(text -> text.id().equals(boundTo))))
                .or(() -> loose.stream()
                        .filter(each -> each.id().equals(boundTo))
                        .findFirst()
                        .map(this::promote))
                .or(() -> nearest(figures, each -> each.bounds().distanceFromOutline(point), _ -> true));
    }

    /// An arrow that stops at the outline around a box means everything in there.
    private Optional<Figure> containerAt(Bounds point, Figure box) {
        return nearest(
                figures,
                each -> each.bounds().distanceFromOutline(point),
                each -> each.bounds().surrounds(box.bounds())
                        && isContainer(each)
                        && 2 * each.bounds().distanceFromOutline(point)
                                < box.bounds().distanceTo(point));
    }

    /// The box that an arrow points at, but stops short of.
    Optional<Figure> aimedAt(Ray ray) {
        return figures.stream()
                .filter(each -> ray.hits(each.bounds(), AIM) && each.hasContent() && !isContainer(each))
                .min(Comparator.comparingDouble(each -> each.bounds().distanceTo(ray.origin())));
    }

    /// The short loose text that an arrow points at, as a new figure. A text beside the arrow is its label instead.
    Optional<Figure> textAt(Ray ray) {
        return nearest(
                        loose,
                        each -> 2 * each.bounds().distanceTo(ray.origin()),
                        each -> isCaption(each) && ray.hasAhead(each.bounds()))
                .map(this::promote);
    }

    /// A shape with arrows needs a name, so a text beside it will do.
    void nameIfBlank(Figure figure) {
        if (!figure.hasText() && !isContainer(figure)) {
            nearest(loose, each -> figure.bounds().distanceTo(each.bounds()), Figures::isCaption)
                    .ifPresent(caption -> label(figure, caption));
        }
    }

    private Figure promote(Element text) {
        var figure = new Figure(List.of(text));
        loose.remove(text);
        figures.add(figure);
        return figure;
    }

    /// An icon is the outermost group with at most one text. A group with more is several things that move together.
    private void findShapes(List<Element> elements) {
        Map<String, Integer> texts = new LinkedHashMap<>();
        elements.stream()
                .filter(each -> !each.text().isEmpty())
                .forEach(text -> text.groups().forEach(group -> texts.merge(group, 1, Integer::sum)));
        Map<String, List<Element>> icons = new LinkedHashMap<>();
        for (Element each : elements) {
            String icon = each.groups().stream()
                    .filter(group -> texts.getOrDefault(group, 0) <= 1)
                    .findFirst()
                    .map(group -> "group " + group)
                    .orElse(each.id());
            icons.computeIfAbsent(icon, _ -> new ArrayList<>()).add(each);
        }
        for (List<Element> icon : icons.values()) {
            if (icon.size() > 1 || icon.getFirst().isShape() || icon.getFirst().isFrame()) {
                figures.add(new Figure(icon));
            } else {
                loose.addAll(icon);
            }
        }
    }

    private void placeBoundTexts() {
        for (Element text : loose()) {
            figures.stream()
                    .filter(each -> each.has(text.container()))
                    .findFirst()
                    .ifPresent(figure -> label(figure, text));
        }
    }

    private void placeLooseTexts() {
        // Small shapes get their texts first, which shows whether a large one is a container.
        List<Figure> bySize = figures.stream()
                .sorted(Comparator.comparingDouble(each -> each.bounds().area()))
                .toList();
        for (Figure figure : bySize) {
            Bounds bounds = figure.bounds();
            List<Element> within = loose.stream()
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
            if (!figure.hasText() && (figure.hasContent() || !isDecoration(figure))) {
                nearest(loose, each -> bounds.distanceTo(each.bounds()), each -> isCaptionOf(figure, each))
                        .ifPresent(caption -> label(figure, caption));
            }
        }
    }

    /// A caption is above or below its icon, and not written in another shape.
    private boolean isCaptionOf(Figure figure, Element text) {
        Bounds words = text.bounds();
        return isCaption(text)
                && words.left() < figure.bounds().right()
                && words.right() > figure.bounds().left()
                && figures.stream()
                        .noneMatch(other -> other.bounds().distanceTo(words.center()) == 0
                                && !other.bounds().surrounds(figure.bounds()));
    }

    private boolean isDecoration(Figure figure) {
        return decorated(figure).isPresent();
    }

    private Optional<Figure> decorated(Figure blank) {
        return figures.stream()
                .filter(each -> each.bounds().distanceTo(blank.bounds()) == 0 && each.hasText() && !isContainer(each))
                .findFirst();
    }

    /// A blank shape that overlaps a box belongs to it, like a stack of copies, or a cylinder's lid.
    private void absorbDecorations() {
        for (Figure blank : all()) {
            if (!blank.hasContent() && !isContainer(blank)) {
                decorated(blank).ifPresent(box -> merge(box, blank));
            }
        }
    }

    private void label(Figure figure, Element text) {
        figure.label(text);
        loose.remove(text);
    }

    static boolean isCaption(Element element) {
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
