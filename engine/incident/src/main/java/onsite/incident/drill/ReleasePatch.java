package onsite.incident.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A search-and-replace patch in a release.
///
/// @param replace lines that occur exactly once in the file, ignoring indentation
/// @param with gets the indentation of the first line that it replaces
public record ReleasePatch(String replace, String with) {
    /// @throws IllegalArgumentException if the lines to replace don't occur exactly once
    String applyTo(String source, String file) {
        List<String> lines = source.lines().toList();
        List<String> bare = lines.stream().map(String::strip).toList();
        List<String> old = replace.lines().map(String::strip).toList();
        int at = Collections.indexOfSubList(bare, old);
        if (at < 0 || at != Collections.lastIndexOfSubList(bare, old)) {
            throw new IllegalArgumentException(
                    at < 0
                            ? file + " doesn't contain the lines to replace: copy whole lines from it"
                            : file + " contains the lines to replace more than once: add a neighboring line");
        }
        String indent =
                " ".repeat(lines.get(at).length() - lines.get(at).stripLeading().length());
        var edited = new ArrayList<>(lines.subList(0, at));
        with.lines().map(line -> line.isEmpty() ? line : indent + line).forEach(edited::add);
        edited.addAll(lines.subList(at + old.size(), lines.size()));
        return String.join("\n", edited) + "\n";
    }
}
