package onsite.app.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.exercise.Identified;

/// The event log of interview sessions and mock loops.
public final class SessionLog {
    private final Store store;
    private final JournalEntries<Happened> events;

    SessionLog(Store store, Journal journal) {
        this.store = store;
        this.events = journal.entries(onsite.app.store.EntryKind.SESSION);
    }

    /// The event type. The first three start a session; the others occur within one.
    public enum Kind implements Identified {
        /// A round: one interview.
        ROUND,
        /// A loop of rounds.
        LOOP,
        /// An interviewer's link, which names its loop.
        LINK,
        /// A round of a loop began, in a session of its own.
        BEGUN,
        /// The candidate went on to a stage.
        STAGE,
        /// The candidate went on to another exercise of the round.
        ITEM,
        /// A clarifying question was asked, chosen or typed.
        ASKED,
        /// The interviewer said something.
        SAID,
        /// A hint was taken, or given by the interviewer.
        HINT,
        APPROACH,
        /// The candidate gave a test case: an input and the expected output.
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
        /// The candidate went to an exercise's own room, such as a system design interview.
        OPENED,
        /// The interview in the exercise's own room ended, with its measurements.
        SCORED
    }

    /// @param body the kind-specific payload, a JSON object
    record Happened(Kind kind, JsonNode body) {
        Happened {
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
        return store.write(handle -> {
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

    /// The first events of sessions of a kind, the newest first.
    public List<Event> starts(Kind kind, int limit) {
        return sessions(kind).reversed().stream()
                .map(List::getFirst)
                .limit(limit)
                .toList();
    }

    /// Whether a round recorded this submission, which was stored at that time.
    boolean hasSubmission(SubmissionId id, Instant at) {
        return sessions("and at >= :at", Map.of("at", at)).stream()
                .flatMap(List::stream)
                .anyMatch(event -> event.body().path("submission").asText().equals(id.text()));
    }

    /// The newest event's sequence number.
    public long newest() {
        return events.newest();
    }

    /// The events of every round, grouped by round and in order, oldest round first.
    public List<List<Event>> rounds() {
        return sessions(Kind.ROUND);
    }

    private List<List<Event>> sessions(Kind kind) {
        return sessions("order by at, n", Map.of()).stream()
                .filter(events -> events.getFirst().kind() == kind)
                .toList();
    }

    private List<List<Event>> sessions(String condition, Map<String, ?> values) {
        Map<SessionId, List<Event>> sessions = new LinkedHashMap<>();
        events.each(
                condition,
                values,
                row -> SessionId.of(row.id())
                        .ifPresent(id -> row.body().ifPresent(each -> {
                            List<Event> before = sessions.computeIfAbsent(id, _ -> new ArrayList<>());
                            before.add(new Event(id, before.size(), each.kind(), each.body(), row.at()));
                        })));
        return List.copyOf(sessions.values());
    }
}
