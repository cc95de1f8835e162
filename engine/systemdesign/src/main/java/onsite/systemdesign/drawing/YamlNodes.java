package onsite.systemdesign.drawing;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.catalog.yaml.YamlFile;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/// Reads and edits YAML node trees, preserving comments and key order.
final class YamlNodes {
    private static final int LENGTH_MAX = 100_000;

    private YamlNodes() {}

    /// @throws IllegalArgumentException with a sentence if it isn't a mapping
    static MappingNode parsed(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("This text is too long. Remove something first.");
        }
        if (text.isBlank()) {
            return mapping();
        }
        if (composed(YamlFile.tidied(text)) instanceof MappingNode root) {
            // A text with nothing but comments has another tag, and can't be changed.
            root.setTag(Tag.MAP);
            root.setValue(new ArrayList<>(root.getValue()));
            return root;
        }
        throw unreadable();
    }

    static Node composed(String text) {
        var options = new LoaderOptions();
        options.setProcessComments(true);
        options.setMaxAliasesForCollections(0);
        try {
            return Optional.ofNullable(new Yaml(new SafeConstructor(options)).compose(new StringReader(text)))
                    .orElseGet(YamlNodes::mapping);
        } catch (YAMLException e) {
            throw new IllegalArgumentException(unreadable().getMessage(), e);
        }
    }

    static IllegalArgumentException unreadable() {
        return new IllegalArgumentException("Fix the YAML before you continue drawing.");
    }

    static String written(MappingNode root) {
        var options = new DumperOptions();
        options.setProcessComments(true);
        options.setSplitLines(false);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        var out = new StringWriter();
        new Yaml(
                        new SafeConstructor(new LoaderOptions()),
                        new Representer(options),
                        options,
                        new LoaderOptions(),
                        new Resolver())
                .serialize(root, out);
        return out.toString();
    }

    static MappingNode child(MappingNode parent, String key) {
        if (value(parent, key).filter(MappingNode.class::isInstance).isEmpty()) {
            put(parent, key, mapping());
        }
        return (MappingNode) value(parent, key).orElseThrow();
    }

    /// The list under a key. Creates it if it's missing, and wraps a single value.
    static SequenceNode list(MappingNode parent, String key) {
        if (value(parent, key).orElse(null) instanceof SequenceNode list) {
            return list;
        }
        var list = new SequenceNode(Tag.SEQ, new ArrayList<>(), FlowStyle.FLOW);
        value(parent, key).filter(single -> !single.getTag().equals(Tag.NULL)).ifPresent(list.getValue()::add);
        put(parent, key, list);
        return list;
    }

    static Optional<Node> value(MappingNode mapping, String key) {
        return mapping.getValue().stream()
                .filter(is(key))
                .map(NodeTuple::getValueNode)
                .findFirst();
    }

    static void put(MappingNode mapping, String key, Node value) {
        List<NodeTuple> all = new ArrayList<>(mapping.getValue());
        var tuple = new NodeTuple(scalar(key), value);
        int at = 0;
        while (at < all.size() && !is(key).test(all.get(at))) {
            at++;
        }
        if (at < all.size()) {
            all.set(at, new NodeTuple(all.get(at).getKeyNode(), value));
        } else {
            all.add(tuple);
        }
        mapping.setValue(all);
    }

    static Predicate<NodeTuple> is(String key) {
        return each -> word(each.getKeyNode()).equals(key);
    }

    static String word(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    static MappingNode mapping() {
        return new MappingNode(Tag.MAP, new ArrayList<>(), FlowStyle.BLOCK);
    }

    static ScalarNode scalar(String text) {
        return new ScalarNode(new Resolver().resolve(NodeId.scalar, text, true), text, null, null, ScalarStyle.PLAIN);
    }

    /// A scalar that stays text. It gets quotes if it looks like something else, such as `no` or `123`.
    static ScalarNode string(String text) {
        String printable = text.replace('\t', ' ').replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\n]]", "");
        return printable.contains("\n")
                ? quoted(printable)
                : new ScalarNode(Tag.STR, printable, null, null, ScalarStyle.PLAIN);
    }

    static ScalarNode quoted(String text) {
        return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.DOUBLE_QUOTED);
    }

    /// Any value as text, with one line for each element of a list or a mapping.
    static String lines(Node node) {
        return joined(node, "\n");
    }

    private static String joined(Node node, String separator) {
        return switch (node) {
            case SequenceNode list ->
                list.getValue().stream().map(each -> joined(each, ", ")).collect(Collectors.joining(separator));
            case MappingNode mapping ->
                mapping.getValue().stream()
                        .map(each -> word(each.getKeyNode()) + ": " + joined(each.getValueNode(), ", "))
                        .collect(Collectors.joining(separator));
            default -> word(node);
        };
    }
}
