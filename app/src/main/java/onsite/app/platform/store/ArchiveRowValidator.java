package onsite.app.platform.store;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;

/// Validates rows: an import rejects invalid ones, and an export skips them so that it can be imported again. A row is
/// valid if its record's constructor accepts it.
final class ArchiveRowValidator {
    private final Function<MockEventLog.Event, Optional<String>> complaint;

    /// The number of events of each session.
    private final Map<SessionId, Integer> events = new HashMap<>();

    /// @param complaint validates a session event
    ArchiveRowValidator(Function<MockEventLog.Event, Optional<String>> complaint) {
        this.complaint = complaint;
    }

    /// @param row must come in list order
    /// @return the validation error, if any
    Optional<String> damage(ArchiveTable part, RowView row) {
        try {
            row.getColumn("at", Instant.class);
            part.check(row);
            return part.columns().contains("kind")
                            && row.getColumn("kind", String.class).equals(JournalEntryKind.SESSION.word())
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
        var session = new SessionId(row.getColumn("id", String.class));
        MockEventLog.Happened happened = JournalEntryKind.SESSION.read(row.getColumn("body", String.class));
        int seq = events.getOrDefault(session, 0);
        Optional<String> wrong =
                complaint.apply(new MockEventLog.Event(session, seq, happened.kind(), happened.body(), Instant.EPOCH));
        if (wrong.isEmpty()) {
            events.put(session, seq + 1);
        }
        return wrong;
    }
}
