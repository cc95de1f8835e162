package onsite.app.study.progress;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// The finished exercises of one type. They show effort, and never count toward readiness.
///
/// @param exercises not empty
public record FinishedExercises(ExercisesOfType type, List<ExerciseInfo> exercises) {
    public FinishedExercises {
        exercises = List.copyOf(exercises);
    }

    /// In the order of Practice's areas. Omits cards, and types of which nothing is finished.
    public static List<FinishedExercises> of(
            List<ExercisesOfType> types, PracticeSnapshot remembered, Predicate<ExerciseInfo> included) {
        return types.stream()
                .filter(type -> !type.kind().equals(ExerciseId.CARD))
                .sorted(Comparator.comparingInt(type -> type.listing().place()))
                .map(type -> new FinishedExercises(
                        type,
                        type.exercises().get().stream()
                                .filter(each -> remembered.isDone(each.id()) && included.test(each))
                                .toList()))
                .filter(finished -> !finished.exercises.isEmpty())
                .toList();
    }

    /// Such as `3 problems · 1 hard bug squash`; empty if there are none.
    public static String words(List<FinishedExercises> all) {
        return all.stream().map(FinishedExercises::words).collect(Collectors.joining(" · "));
    }

    /// Such as `2 bug squashes, one of them hard`.
    public String words() {
        long hard = exercises.stream()
                .filter(each -> each.difficulty() == Difficulty.HARD)
                .count();
        if (hard == exercises.size()) {
            return hard + " hard " + noun();
        }
        String all = exercises.size() + " " + noun();
        return hard == 0 ? all : all + ", " + (hard == 1 ? "one" : String.valueOf(hard)) + " of them hard";
    }

    private String noun() {
        return switch (type.kind()) {
            case ExerciseId.PROBLEM -> noun("problem", "problems");
            case ExerciseId.OWN -> noun("exercise on another site", "exercises on other sites");
            case ExerciseId.QUESTION -> noun("question", "questions");
            case ExerciseRegistry.STORY -> noun("story", "stories");
            case ExerciseRegistry.SYSTEM_DESIGN -> noun("system design", "system designs");
            case ExerciseRegistry.OBJECT -> noun("object design", "object designs");
            case ExerciseRegistry.LEVELS -> noun("task with levels", "tasks with levels");
            case ExerciseRegistry.INTEGRATION -> noun("API integration", "API integrations");
            case ExerciseRegistry.ASSISTED -> noun("task with an assistant", "tasks with an assistant");
            case ExerciseRegistry.REVIEWS -> noun("code review", "code reviews");
            case ExerciseRegistry.SQL -> noun("SQL exercise", "SQL exercises");
            case ExerciseRegistry.KATA -> noun("concurrency kata", "concurrency katas");
            case ExerciseRegistry.LAB -> noun("lab", "labs");
            case ExerciseRegistry.DRILL -> noun("incident", "incidents");
            case BugSquash.KIND -> noun("bug squash", "bug squashes");
            default -> noun("exercise", "exercises") + " in " + type.name();
        };
    }

    private String noun(String one, String many) {
        return exercises.size() == 1 ? one : many;
    }
}
