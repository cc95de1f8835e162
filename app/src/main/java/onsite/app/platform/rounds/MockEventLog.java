package onsite.app.platform.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.exercise.KebabCaseEnum;

/// The event log of mock rounds and loops. Bodies stay as they were stored, so that an export loses no field;
/// `onsite.app.platform.rounds.MockEvent` describes them.
public final class MockEventLog {
    public static final JournalEntryKind<Happened> KIND = JournalEntryKind.of("session", Happened.class);

    private final Store store;
    private final JournalEntries<Happened> events;

    public MockEventLog(Journal journal) {
        this.store = journal.store();
        this.events = journal.entries(KIND);
    }

    /// The event type. The first three start a session; the others occur within one.
    public enum Kind implements KebabCaseEnum {
        ROUND,
        LOOP,
        LINK,
        BEGUN,
        STAGE,
        ITEM,
        ASKED,
        SAID,
        HINT,
        APPROACH,
        TEST,
        COMPLEXITY,
        RUN,
        SUBMITTED,
        NOTES,
        PAUSED,
        RESUMED,
        ENDED,
        PREDICTED,
        GRADED,
        OPENED,
        SCORED,
        WITHDRAWN,
        CONFIRMED,
        DISMISSED,
        EXTRA,
        RETRIED
    }

    /// @param body the kind-specific payload, a JSON object
    public record Happened(Kind kind, JsonNode body) {
        public Happened {
            if (!body.isObject()) {
                throw new IllegalArgumentException("an event has the body " + body);
            }
        }
    }

    /// @param seq its zero-based position in the session
    /// @param body the kind-specific payload, a JSON object
    public record Event(SessionId session, int seq, Kind kind, JsonNode body, Instant at) {
        public Event {
            if (seq < 0 || !body.isObject()) {
                throw new IllegalArgumentException("event " + seq + " of session " + session + " has the body " + body);
            }
        }
    }

    /// The event is durable when this returns.
    public Event append(SessionId session, Kind kind, JsonNode body, Instant at) {
        return store.write(events.person(), handle -> {
            int seq = of(session).size();
            Instant stored = events.append(session.text(), new Happened(kind, body), at);
            return new Event(session, seq, kind, body, stored);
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

    /// The events of every session that starts with this kind, oldest session first.
    public List<List<Event>> startingWith(Kind kind) {
        return sessions("order by at, n", Map.of()).stream()
                .filter(events -> events.getFirst().kind() == kind)
                .toList();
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
                    before.add(new Event(id, before.size(), each.kind(), each.body(), row.at()));
                }));
    }
}
