package onsite.app.exercises.incident;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.coach.session.SessionScore;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// Links a shift to the mock round that asked for it.
///
/// The shift joins the round only once its shop is up. Until then the round is paused, so a waiting line or a shop that
/// fails to start costs the candidate no time, and they can try again.
record DrillRound(MockRoundLinker rounds, Journal journal, SessionId id, String address) {

    static Optional<DrillRound> find(MockRoundLinker rounds, Journal journal, String id) {
        return SessionId.of(id)
                .flatMap(session -> RoundState.of(rounds.log().of(session)))
                .map(round -> new DrillRound(rounds, journal, round.id(), round.address()));
    }

    /// The URL that starts an exercise, for a round or for practice.
    static String entrance(ExerciseId exercise, Optional<DrillRound> round) {
        return ExerciseRegistry.address(exercise)
                + round.map(it -> "?round=" + it.id().text()).orElse("");
    }

    /// Empty once the round has been deleted.
    private Optional<RoundState> state() {
        return RoundState.of(rounds.log().of(id));
    }

    /// None once the round has ended.
    private Stream<RoundExerciseState> openItems() {
        return state().filter(round -> !round.ended()).stream()
                .flatMap(round -> round.items().stream())
                .filter(item -> item.result().isEmpty());
    }

    boolean waitsFor(ExerciseId exercise) {
        return waiting(exercise).isPresent();
    }

    private Optional<RoundExerciseState> waiting(ExerciseId exercise) {
        return openItems()
                .filter(item -> item.exercise().equals(exercise) && item.room().isEmpty())
                .findFirst();
    }

    /// Whether this shift has joined the round.
    boolean holds(Attempt attempt) {
        return state().stream()
                .flatMap(round -> round.items().stream())
                .anyMatch(item -> item.room().equals(attempt.address()));
    }

    void pauseUntilTheShopIsUp() {
        state().filter(round -> round.runningSince().isPresent())
                .ifPresent(_ -> add(new MockEvent.Paused(OptionalInt.empty())));
    }

    /// Keeps the round and a running shop in step: the round's clock runs while the shop does, and the shop stops when
    /// the round ends. Call it every second.
    void follow(RunningShopSession running) {
        synchronized (running) {
            Attempt attempt = running.attempt();
            if (running.hasEnded() || !attempt.has(ShiftEvent.Ready.class)) {
                return;
            }
            waiting(ExerciseId.of(attempt.exercise()))
                    .ifPresent(item -> rounds.enter(id.text(), item.plan(), attempt.address()));
            Optional<RoundState> round = state().filter(it -> !it.ended());
            if (round.isEmpty()) {
                running.end(ShiftEvent.Ending.STOPPED, "");
            } else if (round.get().paused()) {
                add(new MockEvent.Resumed(OptionalInt.empty()));
            }
        }
    }

    /// Reports the result of a shift that's over. Does nothing if the round already has it, or has ended without it.
    void finish(Attempt attempt, ShiftEvaluation evaluation) {
        journal.inTransaction(() -> {
            if (openItems().noneMatch(item -> item.room().equals(attempt.address()))) {
                return;
            }
            boolean early = state().orElseThrow().isEarly(rounds.clock().instant());
            SessionScore score = new ShiftScore(evaluation).inRound(early);
            journal.results(RoundEntries.SESSION_SCORE)
                    .keep(attempt.id().text(), score, _ -> true, rounds.clock().instant());
            if (!evaluation.counts() && wasCutShortByOnsite(attempt)) {
                add(new MockEvent.Interrupted());
            }
            var result = new RoundExerciseState.Result(0, score.vote(), String.join(" ", score.headline()));
            rounds.leave(id.text(), attempt.address(), result);
        });
    }

    private static boolean wasCutShortByOnsite(Attempt attempt) {
        return ShiftEvent.last(attempt.events(), ShiftEvent.End.class)
                .flatMap(ShiftEvent.End::why)
                .filter(why -> switch (why) {
                    case INTERRUPTED, BUSY, BROKEN -> true;
                    case HELD, STOPPED, LEFT -> false;
                })
                .isPresent();
    }

    /// The URL at which the round or its loop continues.
    Optional<String> onward() {
        return rounds.onward(id.text());
    }

    private void add(MockEvent event) {
        rounds.log().append(id, event, rounds.clock().instant());
    }
}
