package onsite.app.exercises.incident;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.app.platform.attempts.PracticeEntry;
import onsite.app.platform.attempts.PracticeEntryLog;
import onsite.app.platform.refusal.RefusalException;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.session.EventCodec;
import onsite.app.platform.session.SessionEventLog;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.ShiftEvent;

/// Stores and loads the event logs of one user's drills and capacity exercises.
final class IncidentAttemptLog {

    private static final String TAG = "type";
    static final EventCodec<ShiftEvent> CODEC = EventCodec.of(ShiftEvent.class, TAG)
            .with(Integer.class, text -> number(text).orElse(0), String::valueOf)
            .with(OptionalInt.class, IncidentAttemptLog::number, it -> it.isEmpty() ? "" : "" + it.getAsInt());

    private static final int PAST = 200;

    /// Stands in for an unreadable row, so that [#add] still knows the number of rows. It has no effect.
    private static final ShiftEvent UNREADABLE =
            new ShiftEvent.Begin(0, "", Optional.empty(), Optional.empty(), Optional.empty());

    /// @param exercise such as `drill:checkout-fails`
    /// @param events one for each stored row; not empty
    record Attempt(SubmissionId id, Instant at, String exercise, boolean isConversation, List<ShiftEvent> events) {

        boolean has(Class<? extends ShiftEvent> type) {
            return events.stream().anyMatch(type::isInstance);
        }

        /// The second of the last event.
        int lastSecond() {
            return events.getLast().second();
        }

        String address() {
            return "/" + exercise.replace(':', '/') + "/" + id.text();
        }
    }

    private final Journal journal;
    private final SessionEventLog log;
    private final Clock clock;

    IncidentAttemptLog(Journal journal, Clock clock) {
        this.journal = journal;
        this.log = new SessionEventLog(journal, ShiftEntries.KIND);
        this.clock = clock;
    }

    /// @param seed of a drill
    Attempt begin(SubmissionId id, ExerciseId exercise, Optional<Integer> seed) {
        var begin = new ShiftEvent.Begin(0, exercise.text(), Optional.empty(), Optional.empty(), seed);
        var session = new SessionEventLog.StoredSession(id, List.of(stored(begin)));
        log.begin(session);
        return attempt(session);
    }

    /// Appends an event, unless another was appended since the attempt was read, as after a double click.
    Attempt add(Attempt attempt, ShiftEvent event) {
        log.appendAt(attempt.id(), attempt.events().size(), stored(event));
        return new Attempt(
                attempt.id(),
                attempt.at(),
                attempt.exercise(),
                attempt.isConversation(),
                Stream.concat(attempt.events().stream(), Stream.of(event)).toList());
    }

    private SessionEventLog.StoredEvent stored(ShiftEvent event) {
        return new SessionEventLog.StoredEvent(CODEC.write(event), clock.instant());
    }

    /// @throws RefusalException if the exercise has no attempt with this id
    Attempt find(ExerciseId exercise, String id) {
        return find(id).filter(attempt -> attempt.exercise().equals(exercise.text()))
                .orElseThrow(() -> Refusals.notFound("No such attempt", "This attempt doesn't exist."));
    }

    Optional<Attempt> find(String id) {
        return SubmissionId.of(id).flatMap(log::find).map(IncidentAttemptLog::attempt);
    }

    /// The recent attempts, newest first.
    List<Attempt> latest() {
        return log.latest(PAST).stream().map(IncidentAttemptLog::attempt).toList();
    }

    private static Attempt attempt(SessionEventLog.StoredSession session) {
        // The first row identifies the attempt even if its type is damaged.
        var first = new HashMap<>(session.events().getFirst().fields());
        first.put(TAG, "begin");
        var begin = (ShiftEvent.Begin) CODEC.read(first).orElseThrow();
        List<ShiftEvent> events = session.events().stream()
                .map(row -> CODEC.read(row.fields()).orElse(UNREADABLE))
                .toList();
        return new Attempt(
                session.id(), session.at(), begin.exercise(), begin.talk().isPresent(), events);
    }

    /// Empty if the text is missing or malformed.
    static OptionalInt number(String text) {
        return text.matches("\\d{1,9}") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
    }

    /// Records an attempt's rating for the study plan. Idempotent.
    void rate(Attempt attempt, ExerciseId exercise, Rating rating, String reason, int seconds) {
        new PracticeEntryLog(journal)
                .add(PracticeEntry.scored(
                        exercise, attempt.id(), rating, reason, DrillRating.practiceTime(seconds), clock.instant()));
    }
}
