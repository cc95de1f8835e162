package onsite.app.platform.drawing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import onsite.systemdesign.drawing.PartType;

/// The view model of the whiteboard and its inspectors.
///
/// @param parts empty if the text isn't YAML
/// @param isSketch see [onsite.systemdesign.drawing.PartSettings]
/// @param requestTypes their names
/// @param assumptions a few sentences about a part, by its name; may return an empty string
/// @param address of a page that can show a selection without script; otherwise empty
/// @param isSimulated false if nothing will run the design
public record WhiteboardView(
        String text,
        DesignCanvas canvas,
        List<Shape> parts,
        boolean isSketch,
        List<String> requestTypes,
        UnaryOperator<String> assumptions,
        String address,
        boolean isSimulated) {

    /// A button of the toolbar.
    ///
    /// @param id `select`, `arrow`, `note`, or a kind of part
    /// @param keys its shortcuts, separated by spaces
    public record Tool(String id, String label, String icon, String keys) {
        static Tool of(ComponentKind kind, String keys) {
            return new Tool(kind.id(), PartType.label(kind), CanvasFigure.icon(kind), keys);
        }
    }

    /// Selection, box, arrow and text have the same keys as in Excalidraw.
    public static final List<Tool> TOOLS = List.of(
            new Tool("select", "Select", "mouse-pointer-2", "1 V"),
            Tool.of(ComponentKind.SERVICE, "2 R"),
            Tool.of(ComponentKind.CACHE, "3"),
            Tool.of(ComponentKind.DATABASE, "4 O"),
            new Tool("arrow", "Arrow", "move-right", "5 A"),
            Tool.of(ComponentKind.QUEUE, "6"),
            Tool.of(ComponentKind.WORKER, "7"),
            new Tool("note", "Sticky note", "sticky-note", "8 T"),
            Tool.of(ComponentKind.STORAGE, "9"),
            Tool.of(ComponentKind.EXTERNAL, "0"));

    public static WhiteboardView of(
            String text,
            DesignCanvas canvas,
            boolean isSketch,
            List<String> requestTypes,
            UnaryOperator<String> assumptions,
            String address) {
        List<Shape> parts = canvas.shapes().isEmpty()
                ? List.of()
                : DiagramShapeExtractor.of(text).orElse(List.of());
        return new WhiteboardView(text, canvas, parts, isSketch, requestTypes, assumptions, address, true);
    }

    public WhiteboardView withoutSimulation() {
        return new WhiteboardView(text, canvas, parts, isSketch, requestTypes, assumptions, address, false);
    }

    /// Whether the board should keep its last picture, because this text has none.
    public boolean isUnreadable() {
        return canvas.shapes().isEmpty() || DiagramShapeExtractor.of(text).isEmpty();
    }

    /// Changes with the design, but not with its positions.
    public static String version(String text) {
        return Integer.toHexString(DiagramLayout.without(text).strip().hashCode());
    }

    /// The ids of everything that has an inspector.
    public List<String> ids() {
        return Stream.concat(
                        canvas.positions().keySet().stream(),
                        canvas.lines().stream().map(line -> line.arrow().id()))
                .distinct()
                .toList();
    }

    public Optional<Shape> part(String name) {
        return parts.stream().filter(part -> part.name().equals(name)).findFirst();
    }

    public String label(String name) {
        return part(name).map(Shape::label).orElse(name);
    }

    /// A call with the part that makes it.
    public record Connection(Shape from, Arrow call) {
        /// The parts that the caller calls, in order.
        public List<String> order() {
            return from.arrows().stream().map(Arrow::to).distinct().toList();
        }

        /// The options for its number of retries.
        public List<String> retries() {
            return Stream.of("1", "2", call.setting("retries"))
                    .filter(it -> !it.isEmpty())
                    .distinct()
                    .toList();
        }
    }

    public Optional<Connection> connection(String id) {
        return parts.stream()
                .flatMap(part -> part.arrows().stream().map(call -> new Connection(part, call)))
                .filter(it ->
                        DesignCanvas.arrow(it.from().name(), it.call().to()).equals(id))
                .findFirst();
    }

    public Optional<ClientArrow> clientArrow(String id) {
        return canvas.lines().stream()
                .map(DesignCanvas.Line::arrow)
                .filter(arrow -> arrow.id().equals(id) && ClientArrow.isBetween(arrow.from(), arrow.to()))
                .map(arrow -> new ClientArrow(arrow.from(), arrow.to(), arrow.text()))
                .findFirst();
    }

    public List<PartField> fields(Shape part) {
        return Stream.of(PartField.values())
                .filter(field -> field.appliesTo(part, isSketch))
                .toList();
    }

    public List<ComponentKind> kinds(Shape part) {
        return Stream.of(ComponentKind.values())
                .filter(kind -> kind != ComponentKind.POOL
                        || !isSketch
                        || kind == part.type().kind())
                .toList();
    }

    public List<Product> products(Shape part) {
        PartType type = part.type();
        return Stream.concat(Product.all().stream().filter(it -> it.kind() == type.kind()), type.product().stream())
                .distinct()
                .toList();
    }

    /// The request types that a call could be for, and whether it's limited to each. None is set if it's for all.
    public Map<String, Boolean> choices(Arrow call) {
        Map<String, Boolean> choices = new LinkedHashMap<>();
        requestTypes.forEach(type -> choices.put(type, false));
        Stream.of(call.setting("for").split(", ", -1))
                .filter(type -> !type.isEmpty())
                .forEach(type -> choices.put(type, true));
        return choices;
    }

    /// The part that each request type enters at, or an empty string. The empty type stands for the default.
    public Map<String, String> entries() {
        Map<String, String> entries = new LinkedHashMap<>(Map.of("", ""));
        if (requestTypes.size() > 1) {
            requestTypes.forEach(type -> entries.put(type, ""));
        }
        DiagramShapeExtractor.entries(text).forEach(entry -> entries.put(entry.setting("for"), entry.to()));
        return entries;
    }
}
