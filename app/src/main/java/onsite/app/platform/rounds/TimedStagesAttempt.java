package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.mock.TimedStagesScore;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;

/// A round's work on an exercise in [TimedStages], computed from its submissions. Stages are 1-based.
///
/// @param ids of submissions: the exercise's own for its last stage, and then those of stages 1, 2 and so on
/// @param submissions those with a verdict, oldest first
/// @param timer the round's timer reading at a moment
/// @param limit the length of the round
public record TimedStagesAttempt(
        TimedStages timing,
        List<ExerciseId> ids,
        List<StoredSubmission> submissions,
        Function<Instant, Duration> timer,
        Duration limit) {
    public TimedStagesAttempt {
        ids = List.copyOf(ids);
        submissions = List.copyOf(submissions);
    }

    public List<Integer> numbers() {
        return IntStream.rangeClosed(1, timing.minutes().size()).boxed().toList();
    }

    /// The first submission that passed this stage or a later one. A terminal lets people skip stages.
    public Optional<StoredSubmission> passed(int stage) {
        return submissions.stream()
                .filter(each -> stage(each) >= stage && judgement(each).verdict() == Verdict.ACCEPTED)
                .findFirst();
    }

    /// Empty unless this stage and the previous one were passed separately, in the same language.
    public Optional<StageRework> rework(int stage) {
        if (stage <= 1) {
            return Optional.empty();
        }
        Optional<StoredSubmission> before = passed(stage - 1);
        Optional<StoredSubmission> after = passed(stage);
        if (before.isEmpty()
                || after.isEmpty()
                || before.get().id().equals(after.get().id())) {
            return Optional.empty();
        }
        return StageRework.between(before.get().submission(), after.get().submission());
    }

    TimedStagesScore score(boolean early, int hints, boolean readSolution) {
        return new TimedStagesScore(
                timing.noun(), numbers().stream().map(this::work).toList(), limit, early, hints, readSolution);
    }

    private TimedStagesScore.Stage work(int stage) {
        Optional<Instant> passedAt = passed(stage).map(StoredSubmission::at);
        List<StoredSubmission> tries = submissions.stream()
                .filter(each -> stage(each) == stage && !each.at().isAfter(passedAt.orElse(Instant.MAX)))
                .toList();
        return new TimedStagesScore.Stage(
                timing.minutes().get(stage - 1),
                passedAt.map(timer),
                tries.stream()
                        .filter(each -> timing.isNearlyPassed(judgement(each), stage))
                        .anyMatch(each -> timer.apply(each.at()).compareTo(limit) <= 0),
                tries.size(),
                tries.stream()
                        .flatMap(each -> timing.broken(judgement(each), stage).stream())
                        .distinct()
                        .sorted()
                        .toList(),
                rework(stage).map(StageRework::lines));
    }

    private int stage(StoredSubmission stored) {
        int index = ids.indexOf(stored.submission().exercise());
        return index == 0 ? timing.minutes().size() : index;
    }

    private static Judgement judgement(StoredSubmission stored) {
        return stored.judgement().orElseThrow();
    }
}
