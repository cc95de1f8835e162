package onsite.app.exercises.objectdesign;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.codebase.diff.SequenceDiff;
import onsite.exercise.Language;
import onsite.objectdesign.review.JavaStatements;

/// The unit in which a [CodeChurnMetric] counts code.
public enum ChurnUnit {
    STATEMENT,
    LINE;

    /// Includes Go's package clause, and the lines of its import blocks.
    private static final Pattern IMPORT = Pattern.compile("(from \\S+ )?import .*|package \\w+|\"[\\w/]+\"");

    static ChurnUnit of(Language language) {
        return language == Language.JAVA ? STATEMENT : LINE;
    }

    String noun() {
        return switch (this) {
            case STATEMENT -> "statement";
            case LINE -> "line";
        };
    }

    /// Splits each file into units. Empty if that needs a parser, and the code doesn't parse.
    Optional<Map<String, List<String>>> split(Map<String, String> files) {
        return switch (this) {
            case STATEMENT -> JavaStatements.of(files);
            case LINE -> {
                var lines = new HashMap<String, List<String>>();
                files.forEach((name, text) -> lines.put(name, text.lines().toList()));
                yield Optional.of(lines);
            }
        };
    }

    /// Counts the units that differ between two versions of a file.
    int changed(List<String> before, List<String> after) {
        int total = 0;
        int removed = 0;
        int added = 0;
        for (SequenceDiff.Edit<String> edit : SequenceDiff.between(before, after)) {
            switch (edit.kind()) {
                case REMOVED -> removed++;
                case ADDED -> added++;
                case SAME -> {
                    total += replacing(removed, added);
                    removed = 0;
                    added = 0;
                }
            }
        }
        return total + replacing(removed, added);
    }

    /// A diff shows an edited statement as one removed and one added, but it's a single change. Counting both
    /// would make an edit cost as much as pasting in two statements. Lines count as in the diff on the page.
    private int replacing(int removed, int added) {
        return switch (this) {
            case STATEMENT -> Math.max(removed, added);
            case LINE -> removed + added;
        };
    }

    /// Keeps the units that can reveal a copy: no imports, and no lines with only brackets.
    List<String> distinctive(List<String> units) {
        return switch (this) {
            case STATEMENT -> units;
            case LINE ->
                units.stream()
                        .map(String::strip)
                        .filter(line ->
                                line.length() > 2 && !IMPORT.matcher(line).matches())
                        .toList();
        };
    }
}
