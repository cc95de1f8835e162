package onsite.app.editor;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.context.AppContext;
import onsite.app.submissions.EditorCode;
import onsite.app.web.CodeDiff;

/// A multi-file diff, rendered by `changes.jte`.
///
/// @param files the modified, added and deleted files, sorted by name
public record MultiFileDiff(List<File> files) {

    public record File(String name, CodeDiff diff) {}

    public MultiFileDiff {
        files = List.copyOf(files);
    }

    /// @param before file contents by name, like `after`
    public static MultiFileDiff between(Map<String, String> before, Map<String, String> after) {
        return new MultiFileDiff(Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .map(name ->
                        new File(name, CodeDiff.between(before.getOrDefault(name, ""), after.getOrDefault(name, ""))))
                .filter(file -> !file.diff().rows().isEmpty())
                .toList());
    }

    /// The Changes tab: a live diff of the draft against the starter code.
    public static EditorView.Tab tab(AppContext app, EditorCode code) {
        MultiFileDiff changes = between(EditorCode.files(code.starter()), EditorCode.files(code.text()));
        return new EditorView.Tab("changes", "Changes", app.templates().part("editor/changes", changes), true);
    }
}
