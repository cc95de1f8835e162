package onsite.app.platform.rounds;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;

/// The event log of mock rounds and loops.
public final class MockEventLog {
    public static final JournalEntryKind<Happened> KIND = JournalEntryKind.of("session", Happened.class);

    private final Store store;
    private final JournalEntries<Happened> events;

    public MockEventLog(Journal journal) {
        this.store = journal.store();
        this.events = journal.entries(KIND);
    }

    /// An event as it's stored. Its name stands beside it, because a round has a `type` of its own.
    public record Happened(
            @JsonTypeInfo(
                    use = JsonTypeInfo.Id.SIMPLE_NAME,
                    include = JsonTypeInfo.As.EXTERNAL_PROPERTY,
                    property = "kind")
            MockEvent body) {}

    /// @param seq its zero-based position in the session
    public record Event(SessionId session, int seq, MockEvent body, Instant at) {
        /// Empty if it's of another type.
        public <T extends MockEvent> Optional<T> as(Class<T> type) {
            return Optional.of(body).filter(type::isInstance).map(type::cast);
        }
    }

    /// The event is durable when this returns.
    ///
    /// @return its sequence number
    public int append(SessionId session, MockEvent event, Instant at) {
        return store.callInTransaction(events.person(), () -> {
            int seq = of(session).size();
            events.append(session.text(), new Happened(event), at);
            return seq;
        });
    }

    /// All events of a session in their order; none if there is no such session.
    public List<Event> of(SessionId session) {
        return sessions("and id = :id order by at, n", Map.of("id", session.text())).stream()
                .findFirst()
                .orElse(List.of());
    }

    /// The newest event's sequence number.
    public long newest() {
        return events.newest();
    }

    /// The events of every session that starts with this type, oldest session first.
    public List<List<Event>> startingWith(Class<? extends MockEvent> type) {
        return events.cached(
                type,
                () -> sessions("order by at, n", Map.of()).stream()
                        .filter(session -> type.isInstance(session.getFirst().body()))
                        .map(List::copyOf)
                        .toList());
    }

    private List<List<Event>> sessions(String condition, Map<String, ?> values) {
        Map<SessionId, List<Event>> sessions = new LinkedHashMap<>();
        events.each(condition, values, row -> add(row, sessions));
        return List.copyOf(sessions.values());
    }

    /// Appends a row to the events of its session, unless it's a tombstone or has an invalid id.
    public static void add(JournalEntries.Row<Happened> row, Map<SessionId, List<Event>> sessions) {
        SessionId.of(row.id())
                .ifPresent(id -> row.body().ifPresent(each -> {
                    List<Event> before = sessions.computeIfAbsent(id, _ -> new ArrayList<>());
                    before.add(new Event(id, before.size(), each.body(), row.at()));
                }));
    }
}
