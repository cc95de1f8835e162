package onsite.app.platform.practice;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.coach.evidence.ExpectedTime;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.text.HumanFormat;

/// The problems that Onsite lacks and the candidate has solved. An imported history and a tick on a list store the same
/// thing: an exercise from another site, and a [PracticeEntry#listed] for it.
public final class SolvedElsewhere {
    private final Map<String, List<ExerciseId>> byKey = new HashMap<>();

    private final PracticeSnapshot remembered;

    SolvedElsewhere(ExerciseRegistry exercises, PracticeSnapshot remembered) {
        this.remembered = remembered;
        exercises
                .all(ExerciseId.OWN)
                .filter(each -> remembered.isDone(each.id()))
                .forEach(each -> keys(each)
                        .forEach(key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(each.id())));
    }

    private static Stream<String> keys(ExerciseInfo exercise) {
        return MissingProblem.named(exercise.name(), exercise.link().orElse(""), Optional.empty())
                .keys();
    }

    /// The solved exercises that stand for this problem. Two imports may have named it differently.
    public List<ExerciseId> solves(MissingProblem problem) {
        if (byKey.isEmpty()) {
            return List.of();
        }
        return problem.keys()
                .flatMap(key -> byKey.getOrDefault(key, List.of()).stream())
                .distinct()
                .toList();
    }

    /// Whether the candidate only gave their word, so that [#untick] can take it back.
    public boolean isTick(MissingProblem problem) {
        return solves(problem).stream()
                .allMatch(id -> remembered
                        .of(id)
                        .filter(known -> known.last().isListed())
                        .isPresent());
    }

    /// Does nothing if it's solved already.
    public void tick(MissingProblem problem, Journal journal, Instant now) {
        if (!solves(problem).isEmpty()) {
            return;
        }
        Difficulty difficulty = problem.difficulty().orElse(Difficulty.MEDIUM);
        var exercise = new CustomExercise(
                problem.id().slug().text(),
                HumanFormat.truncate(problem.name(), CustomExercise.NAME_MAX - 1),
                problem.link(),
                "",
                difficulty,
                (int) ExpectedTime.of(difficulty).toMinutes(),
                now);
        store(exercise, now, journal, now);
    }

    /// Stores one solve, even if it was taken back before.
    public static void store(CustomExercise exercise, Instant solvedAt, Journal journal, Instant now) {
        journal.inTransaction(() -> {
            journal.entries(CustomExercise.KIND).put(exercise.id(), exercise, now);
            new PracticeEntryLog(journal).addListed(ExerciseId.own(exercise.id()), solvedAt, now);
        });
    }

    /// Also removes the exercise, which the plan would otherwise schedule.
    public void untick(MissingProblem problem, Journal journal, Instant now) {
        if (!isTick(problem)) {
            return;
        }
        journal.inTransaction(() -> solves(problem).forEach(id -> {
            new PracticeEntryLog(journal).takeBack(PracticeEntry.listed(id, now), now);
            journal.entries(CustomExercise.KIND).remove(id.slug().text(), now);
        }));
    }
}
