package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import onsite.codebase.diff.CodeDiff;

/// Measures how much existing code a new requirement changed.
///
/// @param files the changed files, sorted by name
/// @param lines added to or removed from existing files, plus those copied from them to new files
/// @param fresh the other lines of new files
public record CodeChurnMetric(List<File> files, int lines, int fresh) {
    /// Two identical lines may be a coincidence.
    private static final int COPIED_MIN = 3;

    /// Higher, because small classes with the same interface look alike anyway.
    private static final int CHANGED_COPY_MIN = 8;

    /// Includes Go's package clause, and the lines of its import blocks.
    private static final Pattern IMPORT = Pattern.compile("(from \\S+ )?import .*|package \\w+|\"[\\w/]+\"");

    /// @param change `changed`, `new` or `deleted`
    public record File(String name, String change, CodeDiff diff) {}

    public CodeChurnMetric {
        files = List.copyOf(files);
    }

    static CodeChurnMetric between(Map<String, String> before, Map<String, String> after) {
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
        return new CodeChurnMetric(files, lines, fresh);
    }

    /// Whether a new file duplicates most of an unchanged one. Then there are two versions to maintain, and the
    /// whole new file counts as rework.
    private static boolean isChangedCopy(String text, Map<String, String> before, Map<String, String> after) {
        return before.values().stream()
                .filter(after::containsValue)
                .anyMatch(old -> copied(List.of(old), text)
                        >= Math.max(CHANGED_COPY_MIN, telling(old).size() / 2));
    }

    /// Counts a new file's lines that were copied from existing files, in runs of at least three. Imports and
    /// brackets don't count.
    private static int copied(Collection<String> before, String text) {
        List<List<String>> old = before.stream().map(CodeChurnMetric::telling).toList();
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
                .filter(line -> line.length() > 2 && !IMPORT.matcher(line).matches())
                .toList();
    }
}
