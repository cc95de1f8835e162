package onsite.app.exercises.incident;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.coach.memory.Rating;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.ShiftEvent;

/// Stores and loads the event logs of one user's drills and capacity exercises.
final class IncidentAttemptLog {

    private static final int PAST = 200;

    /// @param exercise such as `drill:checkout-fails`
    /// @param events one for each stored row; not empty
    record Attempt(SubmissionId id, Instant at, String exercise, List<ShiftEvent> events) {

        boolean has(Class<? extends ShiftEvent> type) {
            return events.stream().anyMatch(type::isInstance);
        }

        /// The id of the mock round that it was started for, or empty.
        String round() {
            return ShiftEvent.last(events, ShiftEvent.Begin.class)
                    .flatMap(ShiftEvent.Begin::round)
                    .orElse("");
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
    private final SessionEventLog<ShiftEvent> log;
    private final Clock clock;

    IncidentAttemptLog(Journal journal, Clock clock) {
        this.journal = journal;
        this.log = new SessionEventLog<>(journal, ShiftEntries.KIND);
        this.clock = clock;
    }

    /// @param seed of a drill
    Attempt begin(SubmissionId id, ExerciseId exercise, Optional<String> round, Optional<Integer> seed) {
        var begin = new ShiftEvent.Begin(0, exercise.text(), round, seed);
        var session = new SessionEventLog.StoredSession<>(id, List.of(stored(begin)));
        log.begin(session);
        return attempt(session).orElseThrow();
    }

    /// Appends an event, unless another was appended since the attempt was read, as after a double click.
    Attempt add(Attempt attempt, ShiftEvent event) {
        log.appendAt(attempt.id(), attempt.events().size(), stored(event));
        return new Attempt(
                attempt.id(),
                attempt.at(),
                attempt.exercise(),
                Stream.concat(attempt.events().stream(), Stream.of(event)).toList());
    }

    private TimedEvent<ShiftEvent> stored(ShiftEvent event) {
        return new TimedEvent<>(event, clock.instant());
    }

    /// @throws RefusalException if the exercise has no attempt with this id
    Attempt find(ExerciseId exercise, String id) {
        return find(id).filter(attempt -> attempt.exercise().equals(exercise.text()))
                .orElseThrow(() -> Refusals.notFound("No such attempt", "This attempt doesn't exist."));
    }

    Optional<Attempt> find(String id) {
        return SubmissionId.of(id).flatMap(log::find).flatMap(IncidentAttemptLog::attempt);
    }

    /// The recent attempts, newest first.
    List<Attempt> latest() {
        return log.latest(PAST).stream().flatMap(each -> attempt(each).stream()).toList();
    }

    /// Empty if its first row is damaged.
    private static Optional<Attempt> attempt(SessionEventLog.StoredSession<ShiftEvent> session) {
        List<ShiftEvent> events =
                session.events().stream().map(TimedEvent::event).toList();
        return events.getFirst() instanceof ShiftEvent.Begin begin
                ? Optional.of(new Attempt(session.id(), session.at(), begin.exercise(), events))
                : Optional.empty();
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
