package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.coach.mock.MockLoop;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.MockLoop.RoundExercise;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// A generated loop, stored in full as its first event, so that it stays the same when the content changes.
///
/// @param name of the company
public record InterviewLoopPlan(Slug company, Level level, long seed, List<StoredRound> rounds, String name)
        implements MockEvent {

    /// @param talkMinutes the part of `minutes` that doesn't go to exercises
    record StoredRound(
            LoopPhase phase,
            RoundType type,
            String name,
            int minutes,

            int talkMinutes,

            int questions,
            boolean veto,
            boolean traced,
            Optional<String> onlyFor,
            List<RoundType> also,
            List<Difficulty> difficulties,
            List<String> lookedFor,
            List<StoredExercise> exercises,
            List<String> gaps) {

        static StoredRound of(LoopRound drawn) {
            Round round = drawn.round();
            return new StoredRound(
                    round.phase(),
                    round.type(),
                    round.name(),
                    round.minutes(),
                    round.minutes() - round.problemMinutes(),
                    round.questions(),
                    round.hasVeto(),
                    !round.runsCode(),
                    round.onlyFor(),
                    round.also().stream().sorted().toList(),
                    round.difficulties().stream().sorted().toList(),
                    round.lookedFor(),
                    drawn.exercises().stream().map(StoredExercise::of).toList(),
                    drawn.gaps());
        }

        LoopRound round(int number) {
            var round = new Round(
                    phase,
                    type,
                    name,
                    Set.copyOf(also),
                    minutes,
                    questions,
                    Set.copyOf(difficulties),
                    onlyFor,
                    veto,
                    !traced,
                    lookedFor,
                    minutes - talkMinutes);
            return new LoopRound(
                    number, round, exercises.stream().map(StoredExercise::drawn).toList(), gaps);
        }
    }

    record StoredExercise(RoundType type, ExerciseId exercise, Difficulty difficulty, int minutes) {
        static StoredExercise of(RoundExercise drawn) {
            return new StoredExercise(drawn.type(), drawn.exercise(), drawn.difficulty(), (int)
                    drawn.share().toMinutes());
        }

        RoundExercise drawn() {
            return new RoundExercise(type, exercise, difficulty, Duration.ofMinutes(minutes));
        }
    }

    public static InterviewLoopPlan of(MockLoop loop, String name) {
        List<StoredRound> rounds = loop.rounds().stream().map(StoredRound::of).toList();
        return new InterviewLoopPlan(loop.company(), loop.level(), loop.seed(), rounds, name);
    }

    /// @return empty if the stored values describe no loop
    Optional<MockLoop> loop() {
        try {
            List<LoopRound> all = new ArrayList<>();
            rounds.forEach(round -> all.add(round.round(all.size() + 1)));
            return Optional.of(new MockLoop(company, level, seed, all));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
