package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.YamlNodes.is;
import static onsite.systemdesign.drawing.YamlNodes.parsed;
import static onsite.systemdesign.drawing.YamlNodes.word;
import static onsite.systemdesign.drawing.YamlNodes.written;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// A three-way merge of designs, which undoes or redoes one edit after others. It compares parts, settings, calls and
/// notes, because one edit can reformat every line.
public final class DiagramMerge {
    private DiagramMerge() {}

    /// Makes the change from `before` to `after` in `current`.
    ///
    /// @return empty if `current` has changed the same thing, needs a part that would go, or if a text isn't YAML
    public static Optional<String> apply(String before, String after, String current) {
        try {
            MappingNode root = design(current);
            mergeKeys(design(before), design(after), root, true);
            String merged = root.getValue().isEmpty() ? "" : written(root);
            if (!missingCallees(current).containsAll(missingCallees(merged))) {
                return Optional.empty();
            }
            Map<String, Position> positions = positions(before, after, current);
            positions.keySet().retainAll(shapes(merged));
            return Optional.of(DiagramLayout.with(merged, positions));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static MappingNode design(String text) {
        return parsed(DiagramLayout.without(text));
    }

    /// Changes `current` in place.
    private static void mergeKeys(MappingNode before, MappingNode after, MappingNode current, boolean isRoot) {
        Map<String, Node> keys = new LinkedHashMap<>();
        Stream.concat(before.getValue().stream(), after.getValue().stream())
                .forEach(each -> keys.put(word(each.getKeyNode()), each.getKeyNode()));
        current.setValue(new ArrayList<>(current.getValue()));
        keys.forEach((key, keyNode) -> {
            Optional<Node> here = value(current, key);
            Optional<Node> merged = merge(value(before, key), value(after, key), here, isRoot);
            if (merged.isEmpty() && here.isPresent()) {
                current.getValue().removeIf(is(key));
            } else if (merged.isPresent() && YamlNodes.value(current, key).isPresent()) {
                YamlNodes.put(current, key, merged.get());
            } else if (merged.isPresent()) {
                current.getValue().add(new NodeTuple(keyNode, merged.get()));
            }
        });
    }

    /// @param isSection whether it's a top-level mapping, such as all parts, where a missing one is an empty one
    private static Optional<Node> merge(
            Optional<Node> before, Optional<Node> after, Optional<Node> current, boolean isSection) {
        if (isSame(before, after) || isSame(after, current)) {
            return current;
        }
        if (isSame(before, current)) {
            return after;
        }
        List<Node> present =
                Stream.of(before, after, current).flatMap(Optional::stream).toList();
        if (present.stream().allMatch(SequenceNode.class::isInstance)) {
            List<Node> items = mergeItems(items(before), items(after), items(current));
            FlowStyle style = ((SequenceNode) present.getLast()).getFlowStyle();
            return items.isEmpty() ? Optional.empty() : Optional.of(new SequenceNode(Tag.SEQ, items, style));
        }
        if (present.stream().allMatch(MappingNode.class::isInstance) && (isSection || present.size() == 3)) {
            MappingNode merged = mapping(current);
            mergeKeys(mapping(before), mapping(after), merged, false);
            return merged.getValue().isEmpty() && after.isEmpty() ? Optional.empty() : Optional.of(merged);
        }
        throw conflict();
    }

    /// An item that changed keeps its place, and new ones go last.
    private static List<Node> mergeItems(List<Node> before, List<Node> after, List<Node> current) {
        List<Node> removed = without(before, after);
        List<Node> added = without(after, before);
        if ((removed.isEmpty() && added.isEmpty()) || !without(removed, current).isEmpty()) {
            throw conflict(); // the order changed, or an item is no longer what it was
        }
        List<Node> merged = without(current, removed);
        int at = removed.isEmpty() ? merged.size() : contents(current).indexOf(content(removed.getFirst()));
        merged.addAll(Math.min(at, merged.size()), without(added, without(current, before)));
        return merged;
    }

    /// Removes each of `others` once.
    private static List<Node> without(List<Node> nodes, List<Node> others) {
        List<Node> rest = new ArrayList<>(nodes);
        for (Node other : others) {
            int at = contents(rest).indexOf(content(other));
            if (at >= 0) {
                rest.remove(at);
            }
        }
        return rest;
    }

    private static Map<String, Position> positions(String before, String after, String current) {
        Map<String, Position> old = DiagramLayout.of(before);
        Map<String, Position> merged = new LinkedHashMap<>(DiagramLayout.of(current));
        DiagramLayout.of(after).forEach((id, wanted) -> {
            Position here = merged.get(id);
            if (here == null || here.equals(old.get(id))) {
                merged.put(id, wanted);
            } else if (old.containsKey(id) && !wanted.equals(old.get(id)) && !wanted.equals(here)) {
                throw conflict();
            }
        });
        return merged;
    }

    private static Set<String> shapes(String text) {
        Set<String> ids = new HashSet<>(DiagramShapeExtractor.names(text));
        ids.addAll(DiagramNotes.of(text).keySet());
        ids.add(DiagramLayout.CLIENTS);
        return ids;
    }

    /// The names that an arrow points to, but no part has.
    private static Set<String> missingCallees(String text) {
        Set<String> names = new LinkedHashSet<>();
        DiagramShapeExtractor.of(text).orElse(List.of()).stream()
                .flatMap(shape -> shape.arrows().stream())
                .map(Arrow::to)
                .forEach(names::add);
        DiagramShapeExtractor.entries(text).forEach(entry -> names.add(entry.to()));
        ClientArrow.stored(text).forEach(arrow -> names.add(arrow.part()));
        DiagramShapeExtractor.names(text).forEach(names::remove);
        return names;
    }

    /// A key without a value counts as missing.
    private static Optional<Node> value(MappingNode mapping, String key) {
        return YamlNodes.value(mapping, key).filter(node -> !node.getTag().equals(Tag.NULL));
    }

    private static MappingNode mapping(Optional<Node> node) {
        return node.map(MappingNode.class::cast).orElseGet(YamlNodes::mapping);
    }

    private static List<Node> items(Optional<Node> node) {
        return node.map(list -> ((SequenceNode) list).getValue()).orElse(List.of());
    }

    private static boolean isSame(Optional<Node> one, Optional<Node> other) {
        return one.map(DiagramMerge::content).equals(other.map(DiagramMerge::content));
    }

    private static List<Object> contents(List<Node> nodes) {
        return nodes.stream().map(DiagramMerge::content).toList();
    }

    /// A value without its style and comments. The call `{to: web}` is the same as `web`.
    private static Object content(Node node) {
        return switch (node) {
            case SequenceNode list -> contents(list.getValue());
            case MappingNode mapping -> {
                Map<String, Object> values = new TreeMap<>();
                mapping.getValue().forEach(each -> values.put(word(each.getKeyNode()), content(each.getValueNode())));
                yield values.keySet().equals(Set.of("to")) ? values.getOrDefault("to", "") : values;
            }
            case ScalarNode scalar -> scalar.getValue();
            default -> throw conflict();
        };
    }

    private static IllegalArgumentException conflict() {
        return new IllegalArgumentException("both designs have changed the same thing");
    }
}
