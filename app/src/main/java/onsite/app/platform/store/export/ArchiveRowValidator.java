package onsite.app.platform.store.export;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.StoreException;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;

/// Validates rows: an import rejects invalid ones, and an export skips them so that it can be imported again. A row is
/// valid if its record's constructor accepts it.
final class ArchiveRowValidator {
    private final ExportArchive.EventCheck complaint;

    /// The number of events of each session.
    private final Map<String, Integer> events = new HashMap<>();

    /// @param complaint validates a session event
    ArchiveRowValidator(ExportArchive.EventCheck complaint) {
        this.complaint = complaint;
    }

    /// @param row must come in list order
    /// @return the validation error, if any
    Optional<String> damage(ArchiveTable part, RowView row) {
        try {
            row.getColumn("at", Instant.class);
            part.check(row);
            return part.columns().contains("kind")
                            && row.getColumn("kind", String.class).equals(LinkedKind.SESSION.word())
                    ? event(row)
                    : Optional.empty();
        } catch (IllegalArgumentException
                | DateTimeException
                | NoSuchElementException
                | JdbiException
                | StoreException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> event(RowView row) {
        String session = row.getColumn("id", String.class);
        int seq = events.getOrDefault(session, 0);
        Optional<String> wrong = complaint.about(session, seq, row.getColumn("body", String.class));
        if (wrong.isEmpty()) {
            events.put(session, seq + 1);
        }
        return wrong;
    }
}
