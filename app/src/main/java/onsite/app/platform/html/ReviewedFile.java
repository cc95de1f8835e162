package onsite.app.platform.html;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import onsite.codebase.diff.CodeDiff;

/// A file under review, with all its lines. `reviewed-file.jte` shows it, with comments below their lines.
public record ReviewedFile(String name, CodeDiff diff) {
    /// The changed ones come first.
    ///
    /// @param before file contents by name, like `after`
    public static List<ReviewedFile> of(Map<String, String> before, Map<String, String> after) {
        return after.entrySet().stream()
                .map(file -> new ReviewedFile(
                        file.getKey(), CodeDiff.unfolded(before.getOrDefault(file.getKey(), ""), file.getValue())))
                .sorted(Comparator.comparing((ReviewedFile file) -> !file.isChanged())
                        .thenComparing(ReviewedFile::isMain))
                .toList();
    }

    public boolean isChanged() {
        return diff.added() + diff.removed() > 0;
    }

    private boolean isMain() {
        return name.toLowerCase(Locale.ROOT).startsWith("main.");
    }

    /// The row's line after the change; 0 if it was removed.
    public static int line(CodeDiff.Row row) {
        return row.after().isEmpty() ? 0 : Integer.parseInt(row.after());
    }

    public boolean hasLine(int number) {
        return number > 0 && diff.rows().stream().anyMatch(row -> line(row) == number);
    }
}
