package onsite.app.incident;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.session.EventCodec;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntryKind;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SessionEventLog;
import onsite.app.store.SubmissionId;
import onsite.app.web.HttpErrorException;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.ShiftEvent;

/// Stores and loads the event logs of one user's drills and capacity exercises.
final class IncidentAttemptLog {

    static final EventCodec<ShiftEvent> CODEC = EventCodec.of(ShiftEvent.class, "");
    private static final int PAST = 200;

    /// @param entries not empty
    record Attempt(SubmissionId id, Instant at, List<ShiftEvent> entries) {

        /// Such as `drill:checkout-fails`.
        String exercise() {
            return entries.getFirst().get("exercise");
        }

        boolean isTalk() {
            return !entries.getFirst().get("talk").isEmpty();
        }

        boolean has(ShiftEvent.Type type) {
            return entries.stream().anyMatch(entry -> entry.type() == type);
        }

        String address() {
            return "/" + exercise().replace(':', '/') + "/" + id.text();
        }
    }

    private final Journal journal;
    private final SessionEventLog log;
    private final Clock clock;

    IncidentAttemptLog(Journal journal, Clock clock) {
        this.journal = journal;
        this.log = journal.sessionEvents(JournalEntryKind.SHIFT);
        this.clock = clock;
    }

    Attempt begin(SubmissionId id, ExerciseId exercise, Map<String, String> more) {
        var fields = new HashMap<>(more);
        fields.put("exercise", exercise.text());
        var entry = new ShiftEvent(ShiftEvent.Type.BEGIN, 0, fields);
        SessionEventLog.StoredEvent said = said(entry);
        log.begin(new SessionEventLog.StoredSession(id, List.of(said)));
        return new Attempt(id, said.at(), List.of(entry));
    }

    /// Appends an entry, unless another was appended since the attempt was read, as after a double click.
    Attempt add(Attempt attempt, ShiftEvent entry) {
        log.appendAt(attempt.id(), attempt.entries().size(), said(entry));
        return new Attempt(
                attempt.id(),
                attempt.at(),
                Stream.concat(attempt.entries().stream(), Stream.of(entry)).toList());
    }

    private SessionEventLog.StoredEvent said(ShiftEvent entry) {
        return new SessionEventLog.StoredEvent(CODEC.write(entry), clock.instant());
    }

    /// @throws HttpErrorException if the exercise has no attempt with this id
    Attempt find(ExerciseId exercise, String id) {
        return SubmissionId.of(id)
                .flatMap(log::find)
                .map(IncidentAttemptLog::attempt)
                .filter(attempt -> attempt.exercise().equals(exercise.text()))
                .orElseThrow(() -> new HttpErrorException(404, "No such attempt", "This attempt doesn't exist."));
    }

    /// The recent attempts, newest first.
    List<Attempt> latest() {
        return log.latest(PAST).stream().map(IncidentAttemptLog::attempt).toList();
    }

    private static Attempt attempt(SessionEventLog.StoredSession talk) {
        return new Attempt(
                talk.id(),
                talk.at(),
                talk.events().stream().map(IncidentAttemptLog::entry).toList());
    }

    /// A corrupt entry becomes another `BEGIN`, which has no effect.
    private static ShiftEvent entry(SessionEventLog.StoredEvent said) {
        return CODEC.read(said.fields()).orElse(new ShiftEvent(ShiftEvent.Type.BEGIN, 0, said.fields()));
    }

    /// Records an attempt's rating for the study plan. Idempotent.
    void rate(Attempt attempt, ExerciseId exercise, Rating rating, String reason, int seconds) {
        journal.done()
                .add(PracticeEntry.scored(
                        exercise, attempt.id(), rating, reason, DrillRating.practiceTime(seconds), clock.instant()));
    }
}
