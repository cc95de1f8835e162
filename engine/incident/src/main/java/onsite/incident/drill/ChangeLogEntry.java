package onsite.incident.drill;

import java.util.List;
import java.util.Optional;

/// A change log entry, which may or may not have caused the incident: either a release or a setting change.
///
/// @param ago how long before the shift, such as `3 days`; empty for a release that isn't deployed yet
/// @param line in the drill's file
public record ChangeLogEntry(
        Optional<Release> release,
        Optional<OperatorAction> setting,
        Optional<String> ago,
        String by,
        String what,
        int line) {
    /// @param file the shop's source file that it edits
    /// @param migration SQL that ran at deployment. A rollback doesn't undo it
    public record Release(
            ShopService service, int number, String file, List<ReleasePatch> edits, Optional<String> migration) {
        public Release {
            edits = List.copyOf(edits);
        }
    }

    /// Such as `orders 42` or `set timeout of payments to 300`.
    public String id() {
        return release.map(each -> each.service().id() + " " + each.number())
                .orElseGet(() -> setting.orElseThrow().words());
    }
}
