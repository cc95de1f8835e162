package onsite.incident.live;

import java.util.List;
import onsite.incident.drill.DiffLine;
import onsite.incident.drill.Evidence;

/// A change log entry, ready for display.
///
/// @param id such as `orders 42` or `set timeout of payments to 300`
/// @param when such as `3 days ago`, `at 14:58:20`, or `built, not deployed`
/// @param file the file that a release edits; otherwise empty
/// @param diff the diff of that file
/// @param sql a release's migration, or a colleague's statement; may be empty
public record ChangeLogRow(
        String id, String when, String by, String what, String file, List<DiffLine> diff, String sql) {
    public ChangeLogRow {
        diff = List.copyOf(diff);
    }

    public Evidence evidence() {
        return new Evidence(
                Evidence.Kind.CHANGE,
                "",
                id,
                file.isEmpty() ? what : "Release " + id + ": " + what,
                List.of(new Evidence.Fact(id, 1)));
    }
}
