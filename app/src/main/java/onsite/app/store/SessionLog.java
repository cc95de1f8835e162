package onsite.app.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.exercise.Identified;

/// Interview sessions and mock loops: what happened in them, in order.
public final class SessionLog {
    private final Store store;
    private final Entries<Happened> events;

    SessionLog(Store store, Journal journal) {
        this.store = store;
        this.events = journal.entries(onsite.app.store.Kind.SESSION);
    }

    /// What happened. The first three begin a session; the others happen in one.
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
        /// An own test was stated: an input and what is expected.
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
        /// That interview is over, and this is what it measured.
        SCORED
    }

    /// @param body what belongs to the kind, an object
    record Happened(Kind kind, JsonNode body) {
        Happened {
            if (!body.isObject()) {
                throw new IllegalArgumentException("an event has the body " + body);
            }
        }
    }

    /// @param seq from 0, its place in the session
    /// @param body what belongs to the kind, an object
    public record Event(SessionId session, int seq, Kind kind, JsonNode body, Instant at) {
        public Event {
            if (seq < 0 || !body.isObject()) {
                throw new IllegalArgumentException("event " + seq + " of session " + session + " has the body " + body);
            }
        }
    }

    /// The event is kept when this returns.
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

    /// How far the log has come; grows with every event.
    public long newest() {
        return events.newest();
    }

    /// The events of every round, those of one round together and in their order; the round that
    /// was begun first comes first.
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
