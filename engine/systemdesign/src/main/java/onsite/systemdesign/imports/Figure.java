package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// The elements that people see as one thing: a shape or a grouped icon, with its text. It grows as the parser finds
/// more of them.
final class Figure {
    private final List<Element> elements;
    private Bounds bounds;

    /// @param elements at least one
    Figure(List<Element> elements) {
        this.elements = new ArrayList<>(elements);
        bounds = Bounds.around(elements.stream().map(Element::bounds).toList());
    }

    String id() {
        return elements.getFirst().id();
    }

    Bounds bounds() {
        return bounds;
    }

    List<Element> elements() {
        return List.copyOf(elements);
    }

    /// Adds a text without changing the bounds, because a text may stick out.
    void label(Element text) {
        elements.add(text);
    }

    void absorb(Figure other) {
        elements.addAll(other.elements);
        bounds = bounds.union(other.bounds);
    }

    boolean has(String id) {
        return elements.stream().anyMatch(each -> each.id().equals(id));
    }

    boolean hasText() {
        return elements.stream().anyMatch(each -> !each.text().isEmpty());
    }

    /// Whether it stands for something, even without a text.
    boolean hasContent() {
        return hasText() || elements.stream().anyMatch(each -> each.is("icon"));
    }

    /// What its picture shows; may be empty.
    String icon() {
        return elements.stream()
                .map(Element::icon)
                .filter(icon -> !icon.isEmpty())
                .findFirst()
                .orElse("");
    }

    boolean isFrame() {
        return elements.getFirst().isFrame();
    }

    /// The shape's own label, and then the other texts from top to bottom.
    String text() {
        return elements.stream()
                .filter(each -> !each.text().isEmpty())
                .sorted(Comparator.<Element, Boolean>comparing(
                                each -> !each.id().equals(id()) || each.is("text"))
                        .thenComparing(each -> !each.container().equals(id()))
                        .thenComparingDouble(each -> each.bounds().top()))
                .map(Element::text)
                .collect(Collectors.joining("\n"));
    }

    /// Excalidraw has no cylinder, so people draw one: a flat ellipse as the lid of something taller.
    boolean isCylinder() {
        if (elements.stream().anyMatch(each -> each.is("cylinder"))) {
            return true;
        }
        List<Element> strokes =
                elements.stream().filter(each -> !each.is("text")).toList();
        if (strokes.size() < 2) {
            return false;
        }
        Bounds whole = Bounds.around(strokes.stream().map(Element::bounds).toList());
        return strokes.stream()
                .filter(each -> each.is("ellipse"))
                .map(Element::bounds)
                .anyMatch(lid -> lid.width() > 2 * lid.height()
                        && lid.width() > 0.85 * whole.width()
                        && whole.height() > 2 * lid.height()
                        && lid.top() - whole.top() < lid.height() / 2);
    }
}
