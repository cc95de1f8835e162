package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.YamlNodes.is;
import static onsite.systemdesign.drawing.YamlNodes.parsed;
import static onsite.systemdesign.drawing.YamlNodes.put;
import static onsite.systemdesign.drawing.YamlNodes.scalar;
import static onsite.systemdesign.drawing.YamlNodes.string;
import static onsite.systemdesign.drawing.YamlNodes.value;
import static onsite.systemdesign.drawing.YamlNodes.written;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;

/// Changes a part's type or settings, and adds or removes the keys that go with them, so that the design stays
/// valid. Every method returns the new text, or throws an `IllegalArgumentException` with a sentence.
///
/// @param isSketch whether it's for an interview, which sets hit rates, and sizes the parts that the candidate leaves
/// open
public record PartSettings(boolean isSketch) {
    private static final String ASSUME = "assume";
    private static final Set<String> TEXTS = Set.of("tables", "shardKey", "topics", "note");

    public String retype(String text, String name, PartType type) {
        if (DiagramShapeExtractor.named(text, name).has("kind")
                && DiagramShapeExtractor.named(text, name).type().equals(type)) {
            return text;
        }
        return edited(text, name, part -> {
            if (shape(part).type().hasCapacity() != type.hasCapacity()) {
                remove(part, "servers", "machines");
            }
            if (shape(part).type().kind() != type.kind()) {
                remove(part, ASSUME);
                if (!type.canBeSharded()) {
                    remove(part, "shards", "replicas", "hot");
                }
            }
            put(part, "kind", scalar(type.kind().id()));
            remove(part, "product", "managed");
            type.product().ifPresent(product -> put(part, "product", scalar(product.id())));
            fitCache(part, type);
            fitSchedule(part, type);
            fitSize(part);
        });
    }

    /// Renames a part. Its type follows the new name, unless somebody chose another kind than the old name's.
    public String rename(String text, String old, String name) {
        PartType type = DiagramShapeExtractor.named(text, old).type();
        Optional<PartType> before = PartType.guess(old);
        boolean wasGuessed = before.map(PartType::kind).orElse(ComponentKind.SERVICE) == type.kind();
        String renamed = DiagramEditor.rename(text, old, name);
        return PartType.guess(name)
                .filter(guess -> !before.equals(Optional.of(guess)))
                .filter(guess -> guess.kind() == type.kind() ? guess.product().isPresent() : wasGuessed)
                .map(guess -> retype(renamed, name, guess))
                .orElse(renamed);
    }

    /// @param key such as `shards` or `assume.takes`
    /// @param value empty to remove the key
    public String set(String text, String name, String key, String value) {
        return edited(text, name, part -> {
            if (key.startsWith(ASSUME + ".")) {
                MappingNode assumed = YamlNodes.child(part, ASSUME);
                assumed.setFlowStyle(FlowStyle.FLOW);
                set(assumed, key.substring(ASSUME.length() + 1), value);
                if (assumed.getValue().isEmpty()) {
                    remove(part, ASSUME);
                }
                return;
            }
            if (key.equals("replicas") && !value.isEmpty() && shape(part).has("machines")) {
                // The machines so far become the primaries.
                set(part, "shards", shape(part).setting("machines"));
            }
            set(part, key, value);
            if (!value.isEmpty() && (key.equals("machines") || key.equals("servers"))) {
                remove(part, "shards", "replicas", key.equals("servers") ? "machines" : "servers");
            }
            if (!TEXTS.contains(key)) {
                fitSize(part);
            }
        });
    }

    private static void set(MappingNode settings, String key, String value) {
        if (value.isEmpty()) {
            remove(settings, key);
        } else {
            put(settings, key, TEXTS.contains(key) ? string(value) : scalar(value));
        }
    }

    private void fitSize(MappingNode part) {
        PartType type = shape(part).type();
        if (shape(part).isManaged()) {
            remove(part, "shards", "replicas", "hot");
        }
        Shape shape = shape(part);

        if (!shape.isManaged()) {
            remove(part, "headroom");
        }
        boolean needsNoSize = type.kind() == ComponentKind.SCHEDULER || type.kind() == ComponentKind.OTHER;
        if (shape.isManaged() || shape.isCluster() || needsNoSize) {
            remove(part, "machines", "servers");
        } else if (!isSketch && !shape.has("machines") && !shape.has("servers")) {
            put(part, type.hasCapacity() ? "machines" : "servers", scalar(type.hasCapacity() ? "1" : "1000"));
        }
    }

    /// A cache only makes its calls on a miss.
    private void fitCache(MappingNode part, PartType type) {
        if (type.isCache()) {
            if (value(part, "misses").isEmpty()) {
                moveCalls(part, "calls", "misses");
            }
            if (!isSketch && !shape(part).has("hits") && !shape(part).has("keys")) {
                put(part, "hits", scalar("0.9"));
            }
        } else {
            moveCalls(part, "misses", "calls");
            remove(part, "hits", "keys", "capacity", "skew", "expires", "coalesce");
        }
    }

    private static void moveCalls(MappingNode part, String from, String to) {
        if (value(part, from).isPresent()) {
            YamlNodes.list(part, to)
                    .getValue()
                    .addAll(YamlNodes.list(part, from).getValue());
            remove(part, from);
        }
    }

    private static void fitSchedule(MappingNode part, PartType type) {
        if (type.kind() != ComponentKind.SCHEDULER) {
            remove(part, "every", "jobs");
        } else if (!shape(part).has("every")) {
            put(part, "every", scalar("1m"));
        }
    }

    private static String edited(String text, String name, Consumer<MappingNode> edit) {
        MappingNode root = parsed(text);
        MappingNode part = DiagramEditor.component(root, name);
        if (part.getValue().isEmpty()) {
            part.setFlowStyle(FlowStyle.BLOCK);
        }
        edit.accept(part);
        return written(root);
    }

    private static Shape shape(MappingNode part) {
        return DiagramShapeExtractor.shape(new NodeTuple(scalar(""), part));
    }

    private static void remove(MappingNode settings, String... keys) {
        for (String key : keys) {
            settings.getValue().removeIf(is(key));
        }
    }
}
