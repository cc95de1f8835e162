package onsite.app.objectdesign;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import onsite.app.web.CodeDiff;

/// What a new requirement did to existing code.
///
/// @param files those that changed, by name
/// @param lines added to or removed from files that were there before, and copied from them to new
///   files
/// @param fresh other lines of new files
public record Rework(List<File> files, int lines, int fresh) {
    /// Two alike lines may be chance.
    private static final int COPIED_MIN = 3;

    /// Small classes with the same interface look alike, too.
    private static final int CHANGED_COPY_MIN = 8;

    /// @param change `changed`, `new` or `deleted`
    public record File(String name, String change, CodeDiff diff) {}

    public Rework {
        files = List.copyOf(files);
    }

    static Rework between(Map<String, String> before, Map<String, String> after) {
        var files = new ArrayList<File>();
        int lines = 0;
        int fresh = 0;
        var names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        for (String name : names) {
            Optional<String> old = Optional.ofNullable(before.get(name));
            Optional<String> now = Optional.ofNullable(after.get(name));
            CodeDiff diff = CodeDiff.between(old.orElse(""), now.orElse(""));
            if (diff.added() + diff.removed() > 0) {
                String change = old.isEmpty() ? "new" : now.isEmpty() ? "deleted" : "changed";
                files.add(new File(name, change, diff));
                int copied = old.isEmpty() ? copied(before.values(), now.orElse("")) : 0;
                if (old.isEmpty() && isChangedCopy(now.orElse(""), before, after)) {
                    copied = diff.added();
                }
                lines += old.isEmpty() ? copied : diff.added() + diff.removed();
                fresh += old.isEmpty() ? diff.added() - copied : 0;
            }
        }
        return new Rework(files, lines, fresh);
    }

    /// Whether a new file has most of an old one that stays as it is. Then there are two versions
    /// to maintain, and all of the new one is rework.
    private static boolean isChangedCopy(String text, Map<String, String> before, Map<String, String> after) {
        return before.values().stream()
                .filter(after::containsValue)
                .anyMatch(old -> copied(List.of(old), text)
                        >= Math.max(CHANGED_COPY_MIN, telling(old).size() / 2));
    }

    /// How many lines of a new file come from existing ones, at least three in a row. Imports and
    /// brackets don't count.
    private static int copied(Collection<String> before, String text) {
        List<List<String>> old = before.stream().map(Rework::telling).toList();
        List<String> lines = telling(text);
        int copied = 0;
        int from = 0;
        while (from < lines.size()) {
            int most = 0;
            for (List<String> file : old) {
                for (int at = 0; at < file.size(); at++) {
                    int length = 0;
                    while (from + length < lines.size()
                            && at + length < file.size()
                            && lines.get(from + length).equals(file.get(at + length))) {
                        length++;
                    }
                    most = Math.max(most, length);
                }
            }
            copied += most >= COPIED_MIN ? most : 0;
            from += most >= COPIED_MIN ? most : 1;
        }
        return copied;
    }

    private static List<String> telling(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.length() > 2 && !line.startsWith("import "))
                .toList();
    }
}
