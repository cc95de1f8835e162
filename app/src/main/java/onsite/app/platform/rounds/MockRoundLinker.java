package onsite.app.platform.rounds;

import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import onsite.app.platform.store.SessionId;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.Scorecard;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;

/// Links an interview that runs on its own page, such as a system design interview, to a mock round. Its result becomes
/// the round's evidence.
///
/// @param begin starts a round
/// @param changed notifies a round's viewers
/// @param firstSight of the same person's rounds
public record MockRoundLinker(
        MockEventLog log,
        Clock clock,
        Function<RoundPlan, SessionId> begin,
        Consumer<RoundState> changed,
        FirstSight firstSight) {
    public RoundResults results() {
        return firstSight.results();
    }

    /// Call when the interview starts, and keep the returned round id.
    ///
    /// @param round the id of the round that sent the candidate. If no such round is waiting for this exercise, the
    ///     interview becomes a standalone round
    /// @param address the URL of the interview, and later of its debrief
    public SessionId enter(String round, RoundPlan.Item exercise, String address) {
        Optional<RoundState> sender =
                find(round).filter(state -> waiting(state, exercise.exercise()).isPresent());
        RoundPlan alone = RoundPlan.single(exercise.type(), exercise.exercise(), exercise.minutes());
        SessionId id = sender.map(RoundState::id).orElseGet(() -> begin.apply(alone));
        int item = sender.flatMap(state -> waiting(state, exercise.exercise())).orElse(0);
        add(id, new MockEvent.Opened(item, address));
        sender.ifPresent(changed);
        return id;
    }

    private static Optional<Integer> waiting(RoundState round, ExerciseId exercise) {
        return round.items().stream()
                .filter(item -> !round.ended() && item.room().isEmpty())
                .filter(item -> item.plan().exercise().equals(exercise))
                .map(RoundExerciseState::index)
                .findFirst();
    }

    /// Call when the interview is over. The round moves on to its next question, or ends. Does nothing if the round
    /// doesn't exist or already has this result.
    public void leave(String round, String address, RoundExerciseState.Result result) {
        find(round)
                .ifPresent(state -> state.items().stream()
                        .filter(item -> item.room().equals(address))
                        .filter(item -> item.result().isEmpty())
                        .findFirst()
                        .ifPresent(item -> leave(state, item.index(), result)));
    }

    private void leave(RoundState round, int item, RoundExerciseState.Result result) {
        add(round.id(), new MockEvent.Scored(item, result.points(), result.headline(), result.vote()));
        boolean last = item + 1 == round.items().size();
        add(round.id(), last ? new MockEvent.Ended(OptionalInt.of(item)) : new MockEvent.Moved(item + 1));
        find(round.id().text()).ifPresent(results()::keep);
        changed.accept(round);
    }

    /// Records the interview's guess for a round that consists of this interview alone, which reveals its result. A
    /// longer round asks for its own guess. Does nothing if the round already has one.
    public void guessed(String round, Grade guess) {
        find(round)
                .filter(state -> state.ended()
                        && state.items().size() == 1
                        && state.guess().isEmpty()
                        && !state.plan().shared())
                .ifPresent(state -> {
                    add(state.id(), new MockEvent.Predicted(OptionalInt.of(0), Optional.of(guess), Map.of()));
                    changed.accept(state);
                });
    }

    /// The URL of the debrief's button while the candidate is in the middle of a round or a loop.
    public Optional<String> onward(String round) {
        return find(round)
                .flatMap(state -> state.ended()
                        ? state.plan().loop().map(loop -> "/mocks/" + loop)
                        : Optional.of(state.address()));
    }

    /// Adds the reading of its words to an interview's debrief. If the round has other questions, too, its own debrief
    /// has the vote, and this one only the points.
    public DebriefView withWords(String round, DebriefView measured, int points) {
        return find(round)
                .filter(state -> state.plan().needsReader())
                .map(state -> state.isRetry()
                        ? measured.asRetry()
                        : state.items().size() > 1
                                ? measured.withResult(points + " of " + Scorecard.MOST)
                                : measured.withWords(
                                                results().of(state),
                                                new ReadingView(
                                                        state.subject(),
                                                        results().scorer().reading(state)),
                                                true)
                                        .withNote(firstSight.of(state).note()))
                .orElse(measured);
    }

    /// Like [#withWords], for an interview that gets its vote without a reader, too.
    public DebriefView withOptionalWords(String round, DebriefView measured) {
        return find(round)
                .filter(state -> state.plan().reader() && state.items().size() == 1)
                .map(state -> withRoundResult(state, measured))
                .orElse(measured);
    }

    private DebriefView withRoundResult(RoundState round, DebriefView measured) {
        RoundResult result = results().of(round);
        String costOfHelp = result.scores().values().stream()
                .map(Scorecard::withheld)
                .findFirst()
                .orElse("");
        return measured.withWhy((measured.why() + " " + costOfHelp).strip())
                .withWords(
                        result,
                        new ReadingView(round.subject(), results().scorer().reading(round)),
                        false)
                .withNote(firstSight.of(round).note());
    }

    /// Whether the round only tries a moment of another one again.
    public boolean isRetry(String round) {
        return find(round).filter(RoundState::isRetry).isPresent();
    }

    /// Whether the round has another question after this interview.
    public boolean hasAnotherQuestion(String round) {
        return find(round).flatMap(RoundState::following).isPresent();
    }

    private Optional<RoundState> find(String round) {
        return SessionId.of(round).flatMap(id -> RoundState.of(log.of(id)));
    }

    private void add(SessionId round, MockEvent event) {
        log.append(round, event, clock.instant());
    }
}
