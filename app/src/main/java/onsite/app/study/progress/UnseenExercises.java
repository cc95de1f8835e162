package onsite.app.study.progress;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.coach.loop.InterviewSkillArea;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.RoundType;

/// Counts the exercises on which a mock round would still be evidence. It errs on the high side: [FirstSight] also
/// knows about drafts, notes and hints.
///
/// @param languages the candidate's; empty if unknown
/// @param asked in any mock round
record UnseenExercises(
        ExerciseRegistry exercises, Set<Language> languages, PracticeSnapshot remembered, Set<ExerciseId> asked) {
    int count(RoundType type) {
        List<ExerciseInfo> fitting = fitting(type);
        if (fitting.stream().anyMatch(each -> each.id().is(ExerciseRegistry.REVIEWS))) {
            return Integer.MAX_VALUE; // each review draws other pull requests
        }
        // People should prepare their stories, so only a round uses up such a question.
        boolean mayRehearse = InterviewSkillArea.of(type) == InterviewSkillArea.BEHAVIORAL;
        return (int) fitting.stream()
                .map(ExerciseInfo::id)
                .filter(id -> !asked.contains(id) && (mayRehearse || !isTried(id)))
                .count();
    }

    private boolean isTried(ExerciseId id) {
        return remembered.isDone(id) || remembered.unsolved().containsKey(id);
    }

    /// A problem only stands in for another kind of program, such as a bug squash, if there's none.
    private List<ExerciseInfo> fitting(RoundType type) {
        List<ExerciseInfo> all =
                askable().stream().filter(each -> each.rounds().contains(type)).toList();
        boolean hasOwnPrograms = all.stream()
                .anyMatch(each ->
                        each.rounds().getFirst() == type && !each.languages().isEmpty());
        return all.stream()
                .filter(each -> !hasOwnPrograms || !each.id().is(ExerciseId.PROBLEM) || type == RoundType.CODING)
                .toList();
    }

    private List<ExerciseInfo> askable() {
        return exercises.cached(
                "evidence in " + new TreeSet<>(languages),
                _ -> exercises
                        .in(languages, _ -> false)
                        .ours()
                        .filter(each -> !each.isBrief())
                        .filter(each -> !each.id().is(ExerciseId.PROBLEM) || each.difficulty() != Difficulty.EASY)
                        .toList());
    }
}
