package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.YamlNodes.child;
import static onsite.systemdesign.drawing.YamlNodes.is;
import static onsite.systemdesign.drawing.YamlNodes.mapping;
import static onsite.systemdesign.drawing.YamlNodes.parsed;
import static onsite.systemdesign.drawing.YamlNodes.put;
import static onsite.systemdesign.drawing.YamlNodes.scalar;
import static onsite.systemdesign.drawing.YamlNodes.string;
import static onsite.systemdesign.drawing.YamlNodes.value;
import static onsite.systemdesign.drawing.YamlNodes.word;
import static onsite.systemdesign.drawing.YamlNodes.written;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Applies diagram edits to an architecture's YAML.
///
/// Every edit returns the new text, and preserves comments and unrelated content.
public final class DiagramEditor {
    private static final String COMPONENTS = "components";
    private static final String TO = "to";
    /// The longest name of a component.
    public static final int NAME_MAX = 60;

    /// The keys that list calls.
    static final Set<String> CALLS = Set.of("calls", "misses", "choose", "balance");

    /// The keys that name a component.
    private static final Set<String> REFERENCES = Set.of(TO, "entry", "component", "fallback");

    private final MappingNode root;

    private DiagramEditor(MappingNode root) {
        this.root = root;
    }

    /// Adds a component, and a call to it.
    ///
    /// @param caller the component that calls it; empty if nothing does yet
    /// @param kind the request type that makes this call; empty for all. Without a caller, such requests enter at
    ///     the new component
    /// @param isSketch whether it's for an interview
    /// @throws IllegalArgumentException with a sentence if the text can't be edited
    public static Added add(
            String text, PaletteComponent part, Optional<String> caller, String kind, boolean isSketch) {
        DiagramEditor drawn = of(text);
        String name = drawn.unused(part.component());
        drawn.insert(scalar(name), isSketch);
        caller.ifPresent(from -> drawn.call(from, name, part.isAsynchronous() && !isSketch));
        if (caller.isEmpty() && !kind.isEmpty()) {
            put(child(child(drawn.root, "requests"), kind), "entry", scalar(name));
        }
        String added = new PartSettings(isSketch).retype(drawn.text(), name, PartType.of(part.kind()));
        return new Added(
                caller.map(from -> setCall(added, from, name, "for", kind)).orElse(added), name);
    }

    /// Adds a component with a name that somebody typed. A name that's taken gets a number.
    public static Added add(String text, String typed, PartType type, boolean isSketch) {
        DiagramEditor drawn = of(text);
        String name = drawn.unused(typed);
        drawn.insert(typedName(name), isSketch);
        return new Added(new PartSettings(isSketch).retype(drawn.text(), name, type), name);
    }

    private void insert(Node name, boolean isSketch) {
        if (components().getValue().isEmpty()) {
            components().setFlowStyle(FlowStyle.BLOCK);
        }
        components().getValue().add(new NodeTuple(name, mapping()));
        if (value(root, "entry").isEmpty()
                && (isSketch || value(root, "requests").isEmpty())) {
            put(root, "entry", string(word(components().getValue().getFirst().getKeyNode())));
        }
    }

    /// Quotes an identifier, so that the drawing shows it as it was typed.
    private static Node typedName(String name) {
        if (name.isBlank()
                || name.length() > NAME_MAX
                || name.startsWith("@")
                || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "Use a name of up to " + NAME_MAX + " characters that doesn't start with @.");
        }
        return DiagramShapeExtractor.isIdentifier(name) ? YamlNodes.quoted(name) : string(name);
    }

    /// Sets the component that clients call.
    ///
    /// @param kind a request type; empty for all that have no entry of their own
    /// @param name empty to remove the entry
    public static String enter(String text, String kind, String name) {
        DiagramEditor drawn = of(text);
        MappingNode requests = kind.isEmpty() ? drawn.root : child(child(drawn.root, "requests"), kind);
        if (name.isEmpty()) {
            requests.getValue().removeIf(is("entry"));
        } else {
            drawn.component(name);
            put(requests, "entry", string(name));
        }
        return drawn.text();
    }

    /// @param name of the new component
    public record Added(String text, String name) {}

    /// Adds a call, or removes it if there is one.
    ///
    /// @param isSketch whether it's for an interview, where only the candidate decides who waits
    public static String connect(String text, String from, String to, boolean isSketch) {
        DiagramEditor drawn = of(text);
        drawn.component(to);
        if (from.equals(to)) {
            throw new IllegalArgumentException("A component can't call itself.");
        }
        if (DiagramShapeExtractor.named(text, from).calls(to)) {
            removeCalls(drawn.component(from), to);
        } else {
            ComponentKind kind = DiagramShapeExtractor.named(text, to).type().kind();
            drawn.call(from, to, !isSketch && (kind == ComponentKind.QUEUE || kind == ComponentKind.WORKER));
        }
        return drawn.text();
    }

    /// Adds a call that doesn't exist yet, and doesn't say whether the caller waits.
    ///
    /// @param label may be empty
    public static String addCall(String text, String from, String to, String label) {
        DiagramEditor drawn = of(text);
        drawn.call(from, to, false);
        if (!label.isBlank()) {
            callsTo(drawn.component(from), to).forEach(call -> put(call, "label", string(label.strip())));
        }
        return drawn.text();
    }

    /// Moves the calls from one component to another in front of the call before them.
    public static String earlier(String text, String from, String to) {
        DiagramEditor drawn = of(text);
        for (NodeTuple each : drawn.component(from).getValue()) {
            if (CALLS.contains(word(each.getKeyNode())) && each.getValueNode() instanceof SequenceNode list) {
                List<Node> calls = list.getValue();
                for (int i = 1; i < calls.size(); i++) {
                    if (callee(calls.get(i)).equals(to)) {
                        Collections.swap(calls, i - 1, i);
                    }
                }
            }
        }
        return drawn.text();
    }

    /// Sets a key of the calls from one component to another.
    ///
    /// @param value empty to remove the key; several words for a list
    public static String setCall(String text, String from, String to, String key, String value) {
        DiagramEditor drawn = of(text);

        for (MappingNode call : callsTo(drawn.component(from), to)) {
            if (value.isBlank()) {
                call.getValue().removeIf(is(key));
            } else {
                put(call, key, callSetting(key, value.strip()));
            }
        }
        return drawn.text();
    }

    private static Node callSetting(String key, String value) {
        if (key.equals("for") && value.contains(",")) {
            return new SequenceNode(
                    Tag.SEQ,
                    Stream.of(value.split(",\\s*", -1))
                            .<Node>map(YamlNodes::scalar)
                            .toList(),
                    FlowStyle.FLOW);
        }
        return key.equals("label") || key.equals("fallback") ? string(value) : scalar(value);
    }

    /// Returns the calls to a component, expanding bare names into mappings.
    private static List<MappingNode> callsTo(MappingNode caller, String to) {
        List<MappingNode> found = new ArrayList<>();
        for (NodeTuple each : caller.getValue()) {
            if (CALLS.contains(word(each.getKeyNode())) && each.getValueNode() instanceof SequenceNode list) {
                list.getValue().replaceAll(call -> word(call).equals(to) ? callOf(to) : call);
                for (Node call : list.getValue()) {
                    if (call instanceof MappingNode mapping) {
                        found.addAll(callee(call).equals(to) ? List.of(mapping) : callsTo(mapping, to));
                    }
                }
            }
        }
        return found;
    }

    private static MappingNode callOf(String to) {
        MappingNode call = mapping();
        call.setFlowStyle(FlowStyle.FLOW);
        put(call, TO, string(to));
        return call;
    }

    /// Sets the machine counts, and removes the load settings, because an interview sets its own.
    /// Request types keep their entries.
    public static String sized(String text, Map<String, Integer> machines) {
        DiagramEditor drawn = of(text);
        machines.forEach((name, count) -> {
            MappingNode settings = drawn.component(name);
            settings.getValue().removeIf(is("servers").or(is("slots")));
            put(settings, "machines", scalar(count.toString()));
        });
        MappingNode entries = mapping();
        for (NodeTuple type : child(drawn.root, "requests").getValue()) {
            if (type.getValueNode() instanceof MappingNode keys) {
                value(keys, "entry").ifPresent(entry -> put(child(entries, word(type.getKeyNode())), "entry", entry));
            }
        }
        drawn.root.getValue().removeIf(is("load").or(is("run")).or(is("requests")));
        if (!entries.getValue().isEmpty()) {
            put(drawn.root, "requests", entries);
        }
        return drawn.text();
    }

    /// Applies the changes under one key of another YAML text: mappings merge, and everything else replaces.
    public static String patched(String text, String patch, String key) {
        DiagramEditor drawn = of(text);
        merge(drawn.root, child(parsed(patch), key));
        return drawn.text();
    }

    private static void merge(MappingNode into, MappingNode changes) {
        for (NodeTuple each : changes.getValue()) {
            String key = word(each.getKeyNode());
            if (each.getValueNode() instanceof MappingNode inner
                    && value(into, key).orElse(null) instanceof MappingNode old) {
                merge(old, inner);
            } else {
                put(into, key, each.getValueNode());
            }
        }
    }

    /// Renames a component everywhere.
    public static String rename(String text, String old, String name) {
        DiagramEditor drawn = of(text);
        drawn.component(old);

        if (value(drawn.components(), name).isPresent()) {
            throw new IllegalArgumentException("There's already a component called " + name + ".");
        }
        drawn.components()
                .getValue()
                .replaceAll(each -> is(old).test(each) ? new NodeTuple(typedName(name), each.getValueNode()) : each);
        refer(drawn.root, old, name);
        return ClientArrow.withPartRenamed(drawn.text(), old, name);
    }

    /// Removes a component and every call to it.
    public static String remove(String text, String name) {
        DiagramEditor drawn = of(text);
        drawn.component(name);
        drawn.components().getValue().removeIf(is(name));
        for (NodeTuple each : drawn.components().getValue()) {
            if (each.getValueNode() instanceof MappingNode settings) {
                removeCalls(settings, name);
                removeFallbacks(settings, name);
            }
        }
        Predicate<NodeTuple> isEntry =
                is("entry").and(each -> word(each.getValueNode()).equals(name));
        drawn.root.getValue().removeIf(isEntry);
        if (value(drawn.root, "requests").orElse(null) instanceof MappingNode kinds) {
            for (NodeTuple kind : kinds.getValue()) {
                if (kind.getValueNode() instanceof MappingNode keys) {
                    keys.getValue().removeIf(isEntry);
                }
            }
        }
        return ClientArrow.withoutPart(drawn.text(), name);
    }

    private static DiagramEditor of(String text) {
        return new DiagramEditor(parsed(text));
    }

    private String text() {
        return written(root);
    }

    private MappingNode components() {
        return child(root, COMPONENTS);
    }

    private MappingNode component(String name) {
        return component(root, name);
    }

    static MappingNode component(MappingNode root, String name) {
        return value(child(root, COMPONENTS), name)
                .filter(MappingNode.class::isInstance)
                .map(MappingNode.class::cast)
                .orElseThrow(() -> new IllegalArgumentException("There's no component called " + name + "."));
    }

    /// Adds a call. For a cache, it goes under `misses`.
    private void call(String from, String to, boolean isAsynchronous) {
        MappingNode caller = component(from);
        var shape = DiagramShapeExtractor.shape(new NodeTuple(scalar(from), caller));
        boolean isCache = shape.type().isCache() || shape.has("hits") || shape.has("keys");
        SequenceNode calls = YamlNodes.list(caller, isCache ? "misses" : "calls");
        MappingNode call = callOf(to);
        if (isAsynchronous) {
            put(call, "wait", scalar("false"));
        }
        calls.getValue().add(call);
    }

    private static void removeCalls(MappingNode caller, String to) {
        List<NodeTuple> kept = new ArrayList<>();
        for (NodeTuple each : caller.getValue()) {
            if (CALLS.contains(word(each.getKeyNode())) && each.getValueNode() instanceof SequenceNode list) {
                for (Node call : list.getValue()) {
                    if (call instanceof MappingNode choice) {
                        removeCalls(choice, to);
                    }
                }
                boolean removed = list.getValue()
                        .removeIf(call -> callee(call).equals(to)
                                || (call instanceof MappingNode choice
                                        && choice.getValue().isEmpty()));
                if (removed && list.getValue().isEmpty()) {
                    continue;
                }
            }
            kept.add(each);
        }
        caller.setValue(kept);
    }

    private static void removeFallbacks(Node node, String name) {
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(each -> removeFallbacks(each, name));
        }
        if (node instanceof MappingNode mapping) {
            mapping.getValue()
                    .removeIf(
                            is("fallback").and(each -> word(each.getValueNode()).equals(name)));
            mapping.getValue().forEach(each -> removeFallbacks(each.getValueNode(), name));
        }
    }

    private static String callee(Node call) {
        return call instanceof MappingNode mapping
                ? value(mapping, TO).map(YamlNodes::word).orElse("")
                : word(call);
    }

    private String unused(String name) {
        String unused = name;
        for (int i = 2; value(components(), unused).isPresent(); i++) {
            unused = name + "-" + i;
        }
        return unused;
    }

    /// Renames all references to a component.
    private static void refer(Node node, String old, String name) {
        if (node instanceof SequenceNode list) {
            list.getValue().replaceAll(each -> word(each).equals(old) ? string(name) : each);
            list.getValue().forEach(each -> refer(each, old, name));
        }
        if (node instanceof MappingNode mapping) {
            mapping.setValue(mapping.getValue().stream()
                    .map(each -> REFERENCES.contains(word(each.getKeyNode()))
                                    && word(each.getValueNode()).equals(old)
                            ? new NodeTuple(each.getKeyNode(), string(name))
                            : each)
                    .collect(Collectors.toCollection(ArrayList::new)));
            for (NodeTuple each : mapping.getValue()) {
                // A table or a request type may have the same name.
                String key = word(each.getKeyNode());
                if (each.getValueNode() instanceof MappingNode || CALLS.contains(key) || key.equals("events")) {
                    refer(each.getValueNode(), old, name);
                }
            }
        }
    }
}
