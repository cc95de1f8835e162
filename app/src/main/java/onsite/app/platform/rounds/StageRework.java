package onsite.app.platform.rounds;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.codebase.diff.CodeDiff;
import onsite.codebase.diff.MultiFileDiff;
import onsite.exercise.Submission;

/// How much of the previous stage's code a stage changed.
///
/// @param lines changed, deleted, or inserted into old methods. New methods and blank lines don't count
public record StageRework(MultiFileDiff diff, int lines) {
    /// Captures the indentation of the first class's first member.
    private static final Pattern MEMBER = Pattern.compile("(?m)^(?:\\w+ )*class .*\\R(?:\\S*\\R)*([ \\t]+)\\S");

    /// Empty if the candidate switched languages.
    public static Optional<StageRework> between(Submission before, Submission after) {
        if (before.language() != after.language()) {
            return Optional.empty();
        }
        MultiFileDiff diff = MultiFileDiff.between(before.files(), after.files());
        int lines = diff.files().stream()
                .filter(file -> before.files().containsKey(file.name()))
                .mapToInt(file -> {
                    Matcher member = MEMBER.matcher(before.files().getOrDefault(file.name(), ""));
                    return rewritten(
                            file.diff().rows(), member.find() ? member.group(1).length() : 0);
                })
                .sum();
        return Optional.of(new StageRework(diff, lines));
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
