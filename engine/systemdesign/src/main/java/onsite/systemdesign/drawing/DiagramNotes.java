package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.YamlNodes.is;
import static onsite.systemdesign.drawing.YamlNodes.mapping;
import static onsite.systemdesign.drawing.YamlNodes.parsed;
import static onsite.systemdesign.drawing.YamlNodes.put;
import static onsite.systemdesign.drawing.YamlNodes.string;
import static onsite.systemdesign.drawing.YamlNodes.value;
import static onsite.systemdesign.drawing.YamlNodes.word;
import static onsite.systemdesign.drawing.YamlNodes.written;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Reads and writes the sticky notes under a design's `notes` key: a mapping, a list, or a single text.
/// The mapping also has the list of [ClientArrow]s.
public final class DiagramNotes {
    private static final String KEY = "notes";
    private static final String ARROWS = "clientArrows";
    private static final String PREFIX = "@note ";

    private DiagramNotes() {}

    public static boolean isNote(String id) {
        return id.startsWith(PREFIX);
    }

    /// The texts by id, such as `@note 1`; none if the design isn't YAML.
    public static Map<String, String> of(String text) {
        try {
            return of(parsed(text));
        } catch (IllegalArgumentException _) {
            return Map.of();
        }
    }

    private static Map<String, String> of(MappingNode root) {
        Map<String, String> notes = new LinkedHashMap<>();
        Node all = value(root, KEY).orElseGet(YamlNodes::mapping);
        switch (all) {
            case MappingNode named ->
                named.getValue().stream()
                        .filter(is(ARROWS).negate())
                        .forEach(each ->
                                notes.put(PREFIX + word(each.getKeyNode()), YamlNodes.lines(each.getValueNode())));
            case SequenceNode list ->
                list.getValue().forEach(each -> notes.put(PREFIX + (notes.size() + 1), YamlNodes.lines(each)));
            default -> notes.put(PREFIX + 1, word(all));
        }
        notes.values().removeIf(String::isBlank);
        return notes;
    }

    /// Adds or changes a note.
    ///
    /// @param words blank to remove it
    /// @throws IllegalArgumentException with a sentence if the text can't be edited
    public static String set(String text, String id, String words) {
        if (!isNote(id)) {
            throw new IllegalArgumentException("There's no note called " + id + ".");
        }
        MappingNode root = parsed(text);
        Map<String, String> notes = of(root);
        notes.put(id, words.strip());
        notes.values().removeIf(String::isBlank);
        write(root, notes, arrows(root));
        return root.getValue().isEmpty() ? "" : written(root);
    }

    static List<Node> arrows(MappingNode root) {
        return value(root, KEY).orElse(null) instanceof MappingNode all
                        && value(all, ARROWS).orElse(null) instanceof SequenceNode list
                ? list.getValue()
                : List.of();
    }

    static void setArrows(MappingNode root, List<Node> arrows) {
        write(root, of(root), arrows);
    }

    private static void write(MappingNode root, Map<String, String> notes, List<Node> arrows) {
        MappingNode all = mapping();
        notes.forEach((key, note) -> put(all, key.substring(PREFIX.length()), string(note)));
        if (!arrows.isEmpty()) {
            put(all, ARROWS, new SequenceNode(Tag.SEQ, arrows, FlowStyle.BLOCK));
        }
        put(root, KEY, all);
        if (all.getValue().isEmpty()) {
            root.getValue().removeIf(is(KEY));
        }
    }
}
