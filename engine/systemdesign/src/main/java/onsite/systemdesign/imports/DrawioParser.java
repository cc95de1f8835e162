package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.systemdesign.imports.DrawioFile.Page;
import onsite.systemdesign.imports.Element.End;

/// Turns a page of a [draw.io](https://www.drawio.com) file into the elements of a [FreeformDrawing].
final class DrawioParser {
    /// Also ends a cycle of parents in a damaged file.
    private static final int NESTING_MAX = 30;

    private static final int WAYPOINTS_MAX = 20;

    private final Map<String, DrawioCell> cells = new LinkedHashMap<>();

    /// The ids of the cells that an edge is attached to.
    private final Set<String> attached = new HashSet<>();

    private DrawioParser(Page page) {
        if (page.cells().size() > FreeformDrawing.ELEMENTS_MAX) {
            throw FreeformDrawing.tooManyElements();
        }
        for (XmlNode node : page.cells()) {
            var cell = DrawioCell.of(node);
            cells.put(cell.id().isEmpty() || cells.containsKey(cell.id()) ? "cell " + cells.size() : cell.id(), cell);
        }
        cells.values().stream().flatMap(this::terminals).forEach(cell -> attached.add(cell.id()));
    }

    /// Reads the first page that has arrows, and names the others.
    ///
    /// @throws IllegalArgumentException with a sentence if it's damaged, empty or too large
    static ImportedDrawing parse(String text) {
        List<Page> pages = new ArrayList<>(DrawioFile.pages(text));
        if (pages.isEmpty()) {
            throw empty();
        }
        Page page = pages.stream()
                .filter(each -> each.cells().stream().map(DrawioCell::of).anyMatch(DrawioCell::isEdge))
                .findFirst()
                .orElse(pages.getFirst());
        pages.remove(page);
        ImportedDrawing drawing = new DrawioParser(page).drawing();
        if (pages.isEmpty()) {
            return drawing;
        }
        String others = Phrases.names(
                pages.stream().map(each -> "“" + each.name() + "”").toList());
        return drawing.withRemark(
                "Onsite read the page “%s”, and skipped %s. To add a page, copy it in draw.io and paste it."
                        .formatted(page.name(), others));
    }

    private static IllegalArgumentException empty() {
        return new IllegalArgumentException("This draw.io drawing is empty.");
    }

    private ImportedDrawing drawing() {
        List<Element> elements = new ArrayList<>();
        int hidden = 0;
        for (Map.Entry<String, DrawioCell> each : cells.entrySet()) {
            DrawioCell cell = each.getValue();
            if (isHidden(cell) || terminals(cell).anyMatch(this::isHidden)) {
                hidden += cell.isVertex() || cell.isEdge() ? 1 : 0;
            } else if (cell.isEdge()) {
                edge(each.getKey(), cell).ifPresent(elements::add);
            } else if (cell.isVertex()) {
                vertex(each.getKey(), cell).ifPresent(elements::add);
            }
        }
        if (elements.isEmpty()) {
            throw empty();
        }
        return FreeformDrawing.read(elements)
                .withSkipped(ImportedDrawing.counted(hidden, "a hidden shape", "hidden shapes"));
    }

    private Optional<Element> vertex(String id, DrawioCell cell) {
        String text = cell.text();
        String container = parent(cell)
                .filter(parent -> parent.isEdge() || cell.isRowOf(parent))
                .map(parent -> whole(parent).id())
                .orElse("");
        String type = container.isEmpty() ? type(cell) : "text";
        boolean isUnseen = type.equals("text") || (cell.isGroup() && !attached.contains(id));
        if (text.isEmpty() && isUnseen) {
            return Optional.empty();
        }
        Bounds bounds = bounds(cell);
        List<Bounds> corners =
                List.of(Bounds.point(bounds.left(), bounds.top()), Bounds.point(bounds.right(), bounds.bottom()));
        return Optional.of(
                new Element(id, type, text, cell.icon(), container, List.of(), corners, bounds, End.NONE, End.NONE));
    }

    private String type(DrawioCell cell) {
        if (cell.isNote()) {
            return "note";
        } else if (cell.isBoundary() && !attached.contains(cell.id())) {
            return "frame";
        } else if (cell.isCylinder()) {
            return "cylinder";
        } else if (attached.contains(cell.id())
                && (cell.isImage() || !cell.icon().isEmpty())) {
            return "icon";
        } else if (cell.isImage()) {
            return "image";
        }
        return cell.isText() ? "text" : "rectangle";
    }

    /// An edge at a note only shows what the note is about.
    private Optional<Element> edge(String id, DrawioCell cell) {
        if (cell.text().isEmpty() && terminals(cell).anyMatch(DrawioCell::isNote)) {
            return Optional.empty();
        }
        Bounds origin = origin(cell);
        List<Bounds> points = new ArrayList<>();
        points.add(endPoint(cell, "source", "exit"));
        cell.geometry().child("Array").children().stream()
                .limit(WAYPOINTS_MAX)
                .forEach(point -> points.add(point(point, origin)));
        points.add(endPoint(cell, "target", "entry"));
        var start = new End(terminal(cell, "source").map(DrawioCell::id).orElse(""), cell.tip("start"));
        var end = new End(terminal(cell, "target").map(DrawioCell::id).orElse(""), cell.tip("end"));
        return Optional.of(
                new Element(id, "arrow", cell.text(), "", "", List.of(), points, Bounds.around(points), start, end));
    }

    /// @param end `source` or `target`
    /// @param port the prefix of the style's keys for where on the shape it's attached
    private Bounds endPoint(DrawioCell edge, String end, String port) {
        Optional<Bounds> shape = terminal(edge, end).map(this::bounds);
        if (shape.isPresent()) {
            Bounds bounds = shape.get();
            return Bounds.point(
                    bounds.left()
                            + bounds.width()
                                    * XmlNode.numberIn(edge.style(port + "X")).orElse(0.5),
                    bounds.top()
                            + bounds.height()
                                    * XmlNode.numberIn(edge.style(port + "Y")).orElse(0.5));
        }
        XmlNode loose = edge.geometry().children().stream()
                .filter(point -> point.attribute("as").equals(end + "Point"))
                .findFirst()
                .orElse(XmlNode.MISSING);
        return point(loose, origin(edge));
    }

    private static Bounds point(XmlNode point, Bounds origin) {
        return Bounds.point(origin.left() + point.number("x"), origin.top() + point.number("y"));
    }

    private Stream<DrawioCell> terminals(DrawioCell edge) {
        return Stream.of("source", "target").flatMap(end -> terminal(edge, end).stream());
    }

    private Optional<DrawioCell> terminal(DrawioCell edge, String end) {
        return Optional.ofNullable(cells.get(edge.cell().attribute(end)))
                .filter(DrawioCell::isVertex)
                .map(this::whole);
    }

    /// The list or table that a row belongs to; otherwise the cell itself.
    private DrawioCell whole(DrawioCell cell) {
        DrawioCell whole = cell;
        for (DrawioCell parent : ancestors(cell)) {
            if (!whole.isRowOf(parent)) {
                break;
            }
            whole = parent;
        }
        return whole;
    }

    /// A relative geometry is a share of the parent's size, plus an offset.
    private Bounds bounds(DrawioCell cell) {
        XmlNode geometry = cell.geometry();
        Bounds corner = point(geometry, origin(cell));
        if (geometry.attribute("relative").equals("1")) {
            XmlNode outer = parent(cell).map(DrawioCell::geometry).orElse(XmlNode.MISSING);
            Bounds offset = point(geometry.child("mxPoint"), origin(cell));
            corner = Bounds.point(
                    offset.left() + geometry.number("x") * outer.number("width"),
                    offset.top() + geometry.number("y") * outer.number("height"));
        }
        return corner.union(
                Bounds.point(corner.left() + geometry.number("width"), corner.top() + geometry.number("height")));
    }

    /// Coordinates count from the top left corner of the parent.
    private Bounds origin(DrawioCell cell) {
        Bounds origin = Bounds.point(0, 0);
        for (DrawioCell ancestor : ancestors(cell)) {
            origin = ancestor.isVertex() ? point(ancestor.geometry(), origin) : origin;
        }
        return origin;
    }

    private boolean isHidden(DrawioCell cell) {
        return cell.isHidden() || ancestors(cell).stream().anyMatch(DrawioCell::isHidden);
    }

    private Optional<DrawioCell> parent(DrawioCell cell) {
        return Optional.ofNullable(cells.get(cell.parent()));
    }

    /// Innermost first.
    private List<DrawioCell> ancestors(DrawioCell cell) {
        return Stream.iterate(parent(cell), Optional::isPresent, each -> each.flatMap(this::parent))
                .limit(NESTING_MAX)
                .flatMap(Optional::stream)
                .toList();
    }
}
