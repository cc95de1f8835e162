package onsite.app.incident;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.store.ConversationLog;
import onsite.app.store.EntryKind;
import onsite.app.store.Journal;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SubmissionId;
import onsite.app.web.HttpErrorException;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.ShiftEvent;

/// Stores and loads the event logs of one user's drills and capacity exercises.
final class IncidentAttemptLog {

    private static final String TYPE = "type";
    private static final String SECOND = "second";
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
    private final ConversationLog log;
    private final Clock clock;

    IncidentAttemptLog(Journal journal, Clock clock) {
        this.journal = journal;
        this.log = journal.conversations(EntryKind.SHIFT);
        this.clock = clock;
    }

    Attempt begin(SubmissionId id, ExerciseId exercise, Map<String, String> more) {
        var fields = new HashMap<>(more);
        fields.put("exercise", exercise.text());
        var entry = new ShiftEvent(ShiftEvent.Type.BEGIN, 0, fields);
        ConversationLog.SessionEvent said = said(entry);
        log.begin(new ConversationLog.StoredConversation(id, List.of(said)));
        return new Attempt(id, said.at(), List.of(entry));
    }

    /// Appends an entry, unless another was appended since the attempt was read, as after a double click.
    Attempt add(Attempt attempt, ShiftEvent entry) {
        log.say(attempt.id(), attempt.entries().size(), said(entry));
        return new Attempt(
                attempt.id(),
                attempt.at(),
                Stream.concat(attempt.entries().stream(), Stream.of(entry)).toList());
    }

    private ConversationLog.SessionEvent said(ShiftEvent entry) {
        var fields = new HashMap<>(entry.fields());
        fields.put(TYPE, entry.type().id());
        fields.put(SECOND, String.valueOf(entry.second()));
        return new ConversationLog.SessionEvent(fields, clock.instant());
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

    private static Attempt attempt(ConversationLog.StoredConversation talk) {
        return new Attempt(
                talk.id(),
                talk.at(),
                talk.said().stream().map(IncidentAttemptLog::entry).toList());
    }

    /// A corrupt entry becomes another `BEGIN`, which has no effect.
    private static ShiftEvent entry(ConversationLog.SessionEvent said) {
        String second = said.fields().getOrDefault(SECOND, "");
        return new ShiftEvent(
                Identified.of(ShiftEvent.Type.class, said.fields().getOrDefault(TYPE, ""))
                        .orElse(ShiftEvent.Type.BEGIN),
                second.matches("\\d{1,6}") ? Integer.parseInt(second) : 0,
                said.fields());
    }

    /// Records an attempt's rating for the study plan. Idempotent.
    void rate(Attempt attempt, ExerciseId exercise, DrillRating.Level level, String reason, int seconds) {
        journal.done()
                .add(new PracticeEntry(
                        exercise.text() + "#" + attempt.id().text(),
                        exercise,
                        Optional.of(rating(level)),
                        reason,
                        Duration.ofSeconds(Math.clamp(seconds, 60, 2 * 3600)),
                        clock.instant()));
    }

    static Rating rating(DrillRating.Level level) {
        return switch (level) {
            case AGAIN -> Rating.AGAIN;
            case HARD -> Rating.HARD;
            case GOOD -> Rating.GOOD;
            case EASY -> Rating.EASY;
        };
    }
}
