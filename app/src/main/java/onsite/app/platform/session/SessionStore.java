package onsite.app.platform.session;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.practice.ExerciseRegistry;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.PracticeEntry;
import onsite.app.platform.store.SessionEventLog;
import onsite.app.platform.store.SessionEventLog.StoredEvent;
import onsite.app.platform.store.SessionEventLog.StoredSession;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.HttpErrorException;
import onsite.app.platform.web.HttpErrors;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;

/// One person's sessions of one exercise.
///
/// @param mockRounds empty in a command, whose sessions never belong to a mock round
public record SessionStore<V, S extends SessionState>(
        Format<V, S> format, Journal journal, Clock clock, Optional<MockRoundLinker> mockRounds) {
    /// How an exercise's sessions are stored and replayed.
    ///
    /// @param replay gets at least one event; empty if they're about another exercise
    public record Format<V, S>(
            ExerciseId exercise,
            JournalEntryKind<JournalEntryKind.Fields> entries,
            EventCodec<V> codec,
            Function<List<TimedEvent<V>>, Optional<S>> replay) {}

    private SessionEventLog log() {
        return journal.sessionEvents(format.entries());
    }

    String address(SubmissionId id) {
        return ExerciseRegistry.address(format.exercise()) + "/" + id.text();
    }

    public Session<V, S> begin(SubmissionId id, List<V> first) {
        log().begin(new StoredSession(id, first.stream().map(this::stored).toList()));
        return get(id.text());
    }

    private StoredEvent stored(V event) {
        return new StoredEvent(format.codec().write(event), clock.instant());
    }

    public Optional<Session<V, S>> find(SubmissionId id) {
        return log().find(id).flatMap(this::replay);
    }

    /// @throws HttpErrorException if the person has no such session of this exercise
    public Session<V, S> get(String id) {
        return SubmissionId.of(id)
                .flatMap(this::find)
                .orElseThrow(() -> HttpErrors.notFound("No such attempt", "This attempt doesn't exist."));
    }

    /// Newest first. Replays each session when the stream reaches it.
    public Stream<Session<V, S>> all() {
        return log().latest(Integer.MAX_VALUE).stream().flatMap(each -> replay(each).stream());
    }

    private Optional<Session<V, S>> replay(StoredSession stored) {
        List<TimedEvent<V>> events = format.codec().read(stored);
        return Optional.of(events)
                .filter(_ -> !events.isEmpty())
                .flatMap(format.replay())
                .map(state -> new Session<>(this, stored.id(), stored.events().size(), events, state));
    }

    /// If the events end the session, their transaction also stores its vote and rating.
    Session<V, S> append(Session<V, S> before, List<V> more) {
        Optional<SessionResult> result = Optional.of(before.after(more))
                .filter(after -> after.isOver() && !before.state().isOver())
                .map(SessionState::result);
        log().ifUnchanged(before.id(), before.version(), () -> {
            more.forEach(event -> appendAnyway(before.id(), event));
            result.ifPresent(it -> storeResult(before, it));
        });
        return get(before.id().text());
    }

    /// Appends an event even if others arrived meanwhile, such as autosaves during a test run. It must not be the
    /// event that ends the session.
    public void appendAnyway(SubmissionId id, V event) {
        log().append(id, stored(event));
    }

    private void storeResult(Session<V, S> session, SessionResult result) {
        mockRounds.ifPresent(rounds -> rounds.leave(
                session.state().mockRound(),
                session.address(),
                new RoundExerciseState.Result(result.points(), result.vote(), String.join(" ", result.headline()))));
        if (result.vote().isPresent()) {
            ExerciseId exercise = format.exercise();
            PracticeEntry entry = result.reason().isEmpty()
                    ? PracticeEntry.rated(exercise, result.rating(), result.spent(), result.ended())
                    : PracticeEntry.scored(
                            exercise, session.id(), result.rating(), result.reason(), result.spent(), result.ended());
            journal.done().add(entry);
        }
    }
}
