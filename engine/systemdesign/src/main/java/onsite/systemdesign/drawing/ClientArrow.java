package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.DiagramLayout.CLIENTS;
import static onsite.systemdesign.drawing.YamlNodes.parsed;
import static onsite.systemdesign.drawing.YamlNodes.put;
import static onsite.systemdesign.drawing.YamlNodes.string;
import static onsite.systemdesign.drawing.YamlNodes.value;
import static onsite.systemdesign.drawing.YamlNodes.written;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/// An arrow from or to the clients. An entry is simulated, and a push may be [a part's delivery][#isDelivery].
/// All arrows but the entries, and all labels, are stored with the [DiagramNotes], which the simulator ignores.
///
/// @param from and `to` are a part's name and [DiagramLayout#CLIENTS], in either order
/// @param label may be empty
public record ClientArrow(String from, String to, String label) {
    /// The entries and the stored arrows. Leaves out those with unknown parts.
    public static List<ClientArrow> all(String text) {
        List<ClientArrow> arrows = new ArrayList<>(stored(text));
        for (Arrow entry : DiagramShapeExtractor.entries(text).reversed()) {
            var arrow = new ClientArrow(CLIENTS, entry.to(), "");
            if (arrows.stream().noneMatch(arrow::hasSameEnds)) {
                arrows.addFirst(arrow);
            }
        }
        List<String> parts = DiagramShapeExtractor.names(text);
        return arrows.stream().filter(arrow -> parts.contains(arrow.part())).toList();
    }

    public static boolean isBetween(String from, String to) {
        return from.equals(CLIENTS) != to.equals(CLIENTS);
    }

    /// The part that requests enter at unless their type has an entry of its own.
    public static Optional<String> defaultEntry(String text) {
        return DiagramShapeExtractor.entries(text).stream()
                .filter(entry -> entry.setting("for").isEmpty())
                .map(Arrow::to)
                .findFirst();
    }

    public boolean startsAtClients() {
        return from.equals(CLIENTS);
    }

    public String part() {
        return startsAtClients() ? to : from;
    }

    /// The request types that take it; none if it isn't simulated. An empty string stands for the default.
    public List<String> requestTypes(String text) {
        return DiagramShapeExtractor.entries(text).stream()
                .filter(entry -> entry.to().equals(to))
                .map(entry -> entry.setting("for"))
                .toList();
    }

    /// Whether it's a push that the simulation counts as its part's work: each call to that part is one delivery. That
    /// holds for a part that another one calls, and for a WebSocket gateway that requests enter at.
    public boolean isDelivery(String text) {
        if (startsAtClients()) {
            return false;
        }
        List<Shape> simulated = DiagramShapeExtractor.of(text).orElse(List.of()).stream()
                .filter(Shape::isSimulated)
                .toList();
        boolean isCalled = simulated.stream()
                .flatMap(part -> part.arrows().stream())
                .anyMatch(call -> call.to().equals(from) && call.isSimulated());
        boolean isEntry = DiagramShapeExtractor.entries(text).stream()
                .anyMatch(entry -> entry.to().equals(from));
        return simulated.stream()
                .filter(part -> part.name().equals(from))
                .anyMatch(part -> isCalled || (isEntry && part.type().kind() == ComponentKind.SOCKETS));
    }

    /// Such as `Gateway → Clients`.
    String ends() {
        return startsAtClients() ? "Clients → " + to : from + " → Clients";
    }

    /// Adds it unless it exists. No requests take it yet.
    public String addTo(String text) {
        if (all(text).stream().anyMatch(this::hasSameEnds)) {
            return text;
        }
        // An implied entry would leave the drawing as soon as a request type takes the new arrow.
        return saveIn(defaultEntry(text)
                .map(entry -> DiagramEditor.enter(text, "", entry))
                .orElse(text));
    }

    /// Adds it, or changes its label.
    ///
    /// @throws IllegalArgumentException with a sentence if there's no such part
    public String saveIn(String text) {
        DiagramEditor.component(parsed(text), part());
        return edited(text, arrows -> Stream.concat(arrows.filter(it -> !hasSameEnds(it)), Stream.of(this)));
    }

    /// Its requests then take another arrow. The clients keep their last one.
    public String removeFrom(String old) {
        String text = edited(old, arrows -> arrows.filter(it -> !hasSameEnds(it)));
        Optional<String> other = all(text).stream()
                .filter(it -> it.startsAtClients() && !hasSameEnds(it))
                .map(ClientArrow::to)
                .findFirst();
        if (other.isEmpty() || requestTypes(old).isEmpty()) {
            return text;
        }
        for (String type : requestTypes(old)) {
            text = DiagramEditor.enter(text, type, "");
        }
        return DiagramEditor.enter(
                text, "", defaultEntry(old).filter(entry -> !entry.equals(to)).orElse(other.get()));
    }

    static String withoutPart(String text, String name) {
        return edited(text, arrows -> arrows.filter(it -> !it.part().equals(name)));
    }

    static String withPartRenamed(String text, String old, String name) {
        UnaryOperator<String> renamed = end -> end.equals(old) ? name : end;
        return edited(
                text,
                arrows -> arrows.map(it -> new ClientArrow(renamed.apply(it.from), renamed.apply(it.to), it.label)));
    }

    private boolean hasSameEnds(ClientArrow other) {
        return from.equals(other.from) && to.equals(other.to);
    }

    public static List<ClientArrow> stored(String text) {
        try {
            return DiagramNotes.arrows(parsed(text)).stream()
                    .map(node -> new ClientArrow(setting(node, "from"), setting(node, "to"), setting(node, "label")))
                    .filter(arrow -> isBetween(arrow.from, arrow.to))
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    private static String setting(Node arrow, String key) {
        return arrow instanceof MappingNode keys
                ? value(keys, key).map(YamlNodes::word).orElse("")
                : "";
    }

    private static String edited(String text, UnaryOperator<Stream<ClientArrow>> edit) {
        List<ClientArrow> before = stored(text);
        List<ClientArrow> after = edit.apply(before.stream()).toList();
        if (after.equals(before)) {
            return text;
        }
        MappingNode root = parsed(text);
        DiagramNotes.setArrows(root, after.stream().map(ClientArrow::node).toList());
        return written(root);
    }

    private Node node() {
        MappingNode node = YamlNodes.mapping();
        node.setFlowStyle(FlowStyle.FLOW);
        put(node, "from", string(from));
        put(node, "to", string(to));
        if (!label.isEmpty()) {
            put(node, "label", string(label));
        }
        return node;
    }
}
