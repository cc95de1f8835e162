package onsite.app.store;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;

/// Decides which rows an import accepts, and which damaged rows an export leaves out so that it can
/// be imported again. A row is fine if the record that it becomes accepts it.
final class ArchiveCheck {
    private final Function<SessionLog.Event, Optional<String>> complaint;

    /// The number of events of each session.
    private final Map<SessionId, Integer> events = new HashMap<>();

    /// @param complaint returns what is wrong with an event of a session
    ArchiveCheck(Function<SessionLog.Event, Optional<String>> complaint) {
        this.complaint = complaint;
    }

    /// @param row the next one of its list
    /// @return what is wrong with it
    Optional<String> damage(ArchivePart part, RowView row) {
        try {
            row.getColumn("at", Instant.class);
            part.check(row);
            return part.columns().contains("kind")
                            && row.getColumn("kind", String.class).equals(Kind.SESSION.word())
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
        SessionLog.Happened happened = Kind.SESSION.read(row.getColumn("body", String.class));
        int seq = events.getOrDefault(session, 0);
        Optional<String> wrong =
                complaint.apply(new SessionLog.Event(session, seq, happened.kind(), happened.body(), Instant.EPOCH));
        if (wrong.isEmpty()) {
            events.put(session, seq + 1);
        }
        return wrong;
    }
}
