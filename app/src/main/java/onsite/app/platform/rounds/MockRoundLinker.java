package onsite.app.platform.rounds;

import java.time.Clock;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;

/// Links an interview that runs on its own page, such as a system design interview, to a mock round. Its result becomes
/// the round's evidence.
///
/// @param begin starts a round
/// @param firstSight of the same person's rounds
public record MockRoundLinker(
        MockEventLog log, Clock clock, Function<RoundPlan, SessionId> begin, FirstSight firstSight) {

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
    }

    /// The URL of the debrief's button while the candidate is in the middle of a round or a loop.
    public Optional<String> onward(String round) {
        return find(round)
                .flatMap(state -> state.ended()
                        ? state.plan().loop().map(loop -> "/mocks/" + loop)
                        : Optional.of(state.address()));
    }

    /// Whether the round only tries a moment of another one again.
    public boolean isRetry(String round) {
        return find(round).filter(RoundState::isRetry).isPresent();
    }

    private Optional<RoundState> find(String round) {
        return SessionId.of(round).flatMap(id -> RoundState.of(log.of(id)));
    }

    private void add(SessionId round, MockEvent event) {
        log.append(round, event, clock.instant());
    }
}
