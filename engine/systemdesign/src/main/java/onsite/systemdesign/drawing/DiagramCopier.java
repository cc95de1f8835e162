package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.YamlNodes.child;
import static onsite.systemdesign.drawing.YamlNodes.parsed;
import static onsite.systemdesign.drawing.YamlNodes.written;

import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.MappingNode;

/// Copies parts and notes from one design into another, with their settings and the calls between them.
public final class DiagramCopier {
    private DiagramCopier() {}

    /// @param source the design when they were copied
    /// @param ids each copy's id, by that of its original
    /// @throws IllegalArgumentException with a sentence if a name is taken, or a text isn't YAML
    public static String paste(String text, String source, Map<String, String> ids) {
        if (DiagramShapeExtractor.names(text).stream().anyMatch(ids::containsValue)
                || DiagramNotes.of(text).keySet().stream().anyMatch(ids::containsValue)) {
            throw new IllegalArgumentException("The drawing has just changed. Paste again.");
        }
        MappingNode root = parsed(text);
        child(root, "components").getValue().addAll(copiedParts(source, ids).getValue());
        String pasted = written(root);
        for (Map.Entry<String, String> note : DiagramNotes.of(source).entrySet()) {
            String id = ids.get(note.getKey());
            if (id != null) {
                pasted = DiagramNotes.set(pasted, id, note.getValue());
            }
        }
        return pasted;
    }

    private static MappingNode copiedParts(String source, Map<String, String> ids) {
        List<String> names = DiagramShapeExtractor.names(source);
        String copied = source;
        for (String name : names) {
            if (!ids.containsKey(name)) {
                copied = DiagramEditor.remove(copied, name);
            }
        }
        for (String name : names) {
            String wanted = ids.getOrDefault(name, name);
            if (!wanted.equals(name)) {
                copied = DiagramEditor.rename(copied, name, wanted);
            }
        }
        return child(parsed(copied), "components");
    }
}
