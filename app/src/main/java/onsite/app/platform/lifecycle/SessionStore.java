package onsite.app.platform.lifecycle;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.lifecycle.SessionEventLog.StoredSession;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.store.DraftStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionScore;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;

/// One person's sessions of one exercise.
///
/// @param mockRounds empty in a command, whose sessions never belong to a mock round
public record SessionStore<V, S extends SessionState>(
        Format<V, S> format, Journal journal, Clock clock, Optional<MockRoundLinker> mockRounds) {
    /// How an exercise's sessions are stored and replayed.
    ///
    /// @param replay gets at least one event; empty if they're about another exercise
    /// @param score applies today's rules to a finished session
    public record Format<V, S extends SessionState>(
            ExerciseId exercise,
            JournalEntryKind<V> entries,
            Function<List<TimedEvent<V>>, Optional<S>> replay,
            Function<S, SessionScore> score,
            Drafts<V, S> drafts,
            Optional<Narration<V, S>> narration) {
        /// For a type without drafts and narration.
        public Format(
                ExerciseId exercise,
                JournalEntryKind<V> entries,
                Function<List<TimedEvent<V>>, Optional<S>> replay,
                Function<S, SessionScore> score) {
            this(exercise, entries, replay, score, (_, _, _) -> List.of(), Optional.empty());
        }

        /// Empty unless the session has finished.
        ///
        /// @param stored the bodies of its entries
        public Optional<SessionScore> scoreOf(List<TimedEvent<String>> stored) {
            List<TimedEvent<V>> events = stored.stream()
                    .map(each -> new TimedEvent<>(entries.read(each.event()), each.at()))
                    .toList();
            return replay.apply(events).filter(SessionState::isMeasured).map(score);
        }
    }

    /// Finds what was autosaved in an unfinished session, and isn't among its stored events yet.
    @FunctionalInterface
    public interface Drafts<V, S> {
        /// @param stored the state after the stored events
        /// @return oldest first
        List<TimedEvent<V>> asEvents(DraftStore drafts, SubmissionId session, S stored);
    }

    /// For a type whose interviewer comments on events. Its lines are stored when they're said.
    ///
    /// @param replay takes the place of [Format#replay]
    /// @param unsaved the lines that a replay added
    public record Narration<V, S>(
            BiFunction<List<TimedEvent<V>>, SavedLines, Optional<S>> replay, Function<S, List<SaidLine>> unsaved) {}

    private SessionEventLog<V> log() {
        return new SessionEventLog<>(journal, format.entries());
    }

    public String address(SubmissionId id) {
        return ExerciseRegistry.address(format.exercise()) + "/" + id.text();
    }

    public Session<V, S> begin(SubmissionId id, List<V> first) {
        return beginWith(id, first.stream().map(this::stored).toList());
    }

    /// Starts a session with events that have their own times.
    public Session<V, S> beginWith(SubmissionId id, List<TimedEvent<V>> first) {
        log().begin(new StoredSession<>(id, first));
        return get(id.text());
    }

    private TimedEvent<V> stored(V event) {
        return new TimedEvent<>(event, clock.instant());
    }

    public Optional<Session<V, S>> find(SubmissionId id) {
        return log().find(id).flatMap(this::replay);
    }

    /// @throws RefusalException if the person has no such session of this exercise
    public Session<V, S> get(String id) {
        return SubmissionId.of(id)
                .flatMap(this::find)
                .orElseThrow(() -> Refusals.notFound("No such attempt", "This attempt doesn't exist."));
    }

    /// Newest first. Replays each session when the stream reaches it.
    public Stream<Session<V, S>> all() {
        return log().latest(Integer.MAX_VALUE).stream().flatMap(each -> replay(each).stream());
    }

    private Optional<Session<V, S>> replay(StoredSession<V> stored) {
        List<TimedEvent<V>> events = stored.events();
        Optional<S> replayed = replay(stored.id(), events);
        replayed.ifPresent(
                state -> format.narration().ifPresent(narration -> saveLines(stored, events.size(), state, narration)));
        return replayed.map(state -> withDrafts(stored, events, state));
    }

    Optional<S> replay(SubmissionId id, List<TimedEvent<V>> events) {
        return format.narration().isPresent()
                ? format.narration().get().replay().apply(events, savedLines(id))
                : format.replay().apply(events);
    }

    private String conversation(SubmissionId id) {
        return format.exercise().kind() + "/" + id.text();
    }

    private SavedLines savedLines(SubmissionId id) {
        return journal.results(RoundEntries.LINES).all(conversation(id)).stream()
                .reduce(SavedLines.NONE, SavedLines::followedBy);
    }

    /// A finished session is marked as complete, so that no later version adds to it. The entry gets the session's
    /// time, so that it's the same on every computer.
    private void saveLines(StoredSession<V> stored, int events, S state, Narration<V, S> narration) {
        List<SaidLine> lines = narration.unsaved().apply(state);
        if (!lines.isEmpty() || (state.isOver() && savedLines(stored.id()).events() < events)) {
            journal.results(RoundEntries.LINES)
                    .keep(
                            conversation(stored.id()),
                            new SavedLines(events, lines),
                            saved -> saved.events() >= events,
                            stored.at());
        }
    }

    private Session<V, S> withDrafts(StoredSession<V> stored, List<TimedEvent<V>> events, S state) {
        List<TimedEvent<V>> drafted = new ArrayList<>();
        if (!state.isOver()) {
            Instant latest = events.getLast().at();
            for (TimedEvent<V> each : format.drafts().asEvents(journal.drafts(), stored.id(), state)) {
                drafted.add(each.at().isBefore(latest) ? new TimedEvent<>(each.event(), latest) : each);
            }
        }
        S current = drafted.isEmpty()
                ? state
                : replay(
                                stored.id(),
                                Stream.concat(events.stream(), drafted.stream()).toList())
                        .orElseThrow();
        return new Session<>(this, stored.id(), stored.events().size(), events, drafted, current);
    }

    /// If the events end the session, their transaction also stores its score, vote and rating.
    Session<V, S> append(Session<V, S> before, List<V> more) {
        S after = before.after(more);
        boolean ends = after.isOver() && !before.state().isOver();
        Optional<SessionResult> result = ends ? Optional.of(after.result()) : Optional.empty();
        Optional<SessionScore> score =
                ends && after.isMeasured() ? Optional.of(format.score().apply(after)) : Optional.empty();
        log().ifUnchanged(before.id(), before.version(), () -> {
            for (TimedEvent<V> each : before.drafted()) {
                log().append(before.id(), each);
            }
            more.forEach(event -> appendAnyway(before.id(), event));
            score.ifPresent(it -> keep(before.id(), it));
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
        boolean isRetry = mockRounds
                .filter(rounds -> rounds.isRetry(session.state().mockRound()))
                .isPresent();
        if (result.vote().isPresent() && !isRetry) {
            ExerciseId exercise = format.exercise();
            PracticeEntry entry = result.reason().isEmpty()
                    ? PracticeEntry.rated(exercise, result.rating(), result.spent(), result.ended())
                    : PracticeEntry.scored(
                            exercise, session.id(), result.rating(), result.reason(), result.spent(), result.ended());
            new PracticeEntryLog(journal).add(entry);
        }
    }

    /// The stored score. A session that has none gets it here, once.
    SessionScore score(Session<V, S> session) {
        return storedScore(session).orElseGet(() -> {
            SessionScore score = format.score().apply(session.state());
            return session.state().isMeasured() ? keep(session.id(), score) : score;
        });
    }

    Optional<SessionScore> storedScore(Session<V, S> session) {
        return journal.results(RoundEntries.SESSION_SCORE).all(session.id().text()).stream()
                .findFirst();
    }

    private SessionScore keep(SubmissionId id, SessionScore score) {
        return journal.results(RoundEntries.SESSION_SCORE).keep(id.text(), score, _ -> true, clock.instant());
    }
}
