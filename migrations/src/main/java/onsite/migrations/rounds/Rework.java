package onsite.migrations.rounds;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.codebase.diff.CodeDiff;
import onsite.codebase.diff.MultiFileDiff;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Counts the lines of earlier code that a stage made the candidate rewrite.
public final class Rework {
    /// Captures the indentation of the first class's first member.
    private static final Pattern MEMBER = Pattern.compile("(?m)^(?:\\w+ )*class .*\\R(?:\\S*\\R)*([ \\t]+)\\S");

    private Rework() {}

    /// Empty if they changed the language.
    static Optional<Integer> lines(Journal.Submitted before, Journal.Submitted after) {
        if (!before.language().equals(after.language())) {
            return Optional.empty();
        }
        SortedMap<String, String> earlier = files(before);
        return Optional.of(MultiFileDiff.between(earlier, files(after)).files().stream()
                .filter(file -> earlier.containsKey(file.name()))
                .mapToInt(file -> {
                    Matcher member = MEMBER.matcher(earlier.getOrDefault(file.name(), ""));
                    return rewritten(
                            file.diff().rows(), member.find() ? member.group(1).length() : 0);
                })
                .sum());
    }

    private static SortedMap<String, String> files(Journal.Submitted submission) {
        var files = new TreeMap<String, String>();
        Json.parse(submission.files()).forEachEntry((name, text) -> files.put(name, text.asText()));
        return files;
    }

    /// Each run of changes counts the lines that it removes, or those that it puts into an old method if they are
    /// more.
    ///
    /// @param depth the indentation of a method's first line; an added line that isn't deeper starts something new
    private static int rewritten(List<CodeDiff.Row> rows, int depth) {
        int total = 0;
        int removed = 0;
        int inserted = 0;
        boolean inOldMethod = true;
        for (CodeDiff.Row row : rows) {
            if (row.text().isBlank()) {
                continue;
            }
            switch (row.sign()) {
                case "-" -> removed++;
                case "+" -> {
                    inOldMethod &=
                            row.text().length() - row.text().stripLeading().length() > depth;
                    inserted += inOldMethod ? 1 : 0;
                }
                default -> {
                    total += Math.max(removed, inserted);
                    removed = 0;
                    inserted = 0;
                    inOldMethod = true;
                }
            }
        }
        return total + Math.max(removed, inserted);
    }
}
