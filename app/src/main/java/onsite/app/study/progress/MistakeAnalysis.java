package onsite.app.study.progress;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.registry.HintLog;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;

/// What went wrong in coding problems: the mistakes that hints named, and the failed submissions.
final class MistakeAnalysis {
    private static final int PROBLEMS = 3;
    private static final int MISTAKES = 5;

    private MistakeAnalysis() {}

    /// Only a hint names a mistake: a verdict doesn't say what was wrong.
    static List<ProgressView.Mistake> named(HintLog hints, ProblemCatalog catalog) {
        return hints.namedMistakes().stream()
                .flatMap(hint -> catalog
                        .problem(ExerciseId.of(hint.id()))
                        .map(problem -> new ProgressView.Mistake(
                                problem.name(), address(problem), hint.body().prepared()))
                        .stream())
                .distinct()
                .limit(MISTAKES)
                .toList();
    }

    /// Groups failed submissions by verdict, and suggests problems for each: first the unsolved ones that failed that
    /// way, then new ones from the most affected topics.
    static List<ProgressView.Failure> failures(PracticeSnapshot remembered, ProblemCatalog catalog) {
        return Stream.of(Verdict.values())
                .filter(verdict -> verdict != Verdict.ACCEPTED && verdict != Verdict.JUDGE_ERROR)
                .map(verdict -> {
                    var failed = new HashMap<>(remembered.verdicts().getOrDefault(verdict.code(), Map.of()));
                    failed.keySet().removeIf(id -> catalog.problem(id).isEmpty());
                    int count = failed.values().stream().reduce(0, Integer::sum);
                    return new ProgressView.Failure(
                            verdict.label(), count, advice(verdict), training(failed, remembered, catalog));
                })
                .filter(failure -> failure.count() > 0)
                .sorted(Comparator.comparingInt(ProgressView.Failure::count).reversed())
                .toList();
    }

    /// @param failed how often each problem got that verdict
    private static List<ProgressView.Training> training(
            Map<ExerciseId, Integer> failed, PracticeSnapshot remembered, ProblemCatalog catalog) {
        Set<Problem> chosen = new LinkedHashSet<>();
        Map<String, Integer> topics = new HashMap<>();
        failed.entrySet().stream()
                .sorted(Map.Entry.<ExerciseId, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .forEach(entry -> catalog.problem(entry.getKey()).ifPresent(problem -> {
                    if (remembered.unsolved().containsKey(problem.id())) {
                        chosen.add(problem);
                    }
                    problem.topics().forEach(topic -> topics.merge(topic, entry.getValue(), Integer::sum));
                }));
        catalog.problems().values().stream()
                .filter(problem -> !remembered.isDone(problem.id()))
                .filter(problem -> weight(problem, topics) > 0)
                .sorted(Comparator.comparingInt((Problem problem) -> -weight(problem, topics))
                        .thenComparing(Problem::difficulty)
                        .thenComparing(Problem::slug))
                .limit(PROBLEMS + chosen.size())
                .forEach(chosen::add);
        return chosen.stream()
                .limit(PROBLEMS)
                .map(problem -> new ProgressView.Training(problem.name(), address(problem)))
                .toList();
    }

    private static String address(Problem problem) {
        return ProblemQuery.PATH + "/" + problem.slug();
    }

    private static int weight(Problem problem, Map<String, Integer> topics) {
        return problem.topics().stream()
                .mapToInt(topic -> topics.getOrDefault(topic, 0))
                .sum();
    }

    private static String advice(Verdict verdict) {
        return switch (verdict) {
            case WRONG_ANSWER ->
                "Before you code, ask about empty, single and equal values, and write two tests of your own.";
            case TIME_LIMIT_EXCEEDED -> "Say the complexity out loud before you write the first line.";
            case MEMORY_LIMIT_EXCEEDED -> "Decide what you need to store, and for how long.";
            case RUN_TIME_ERROR -> "Step through the smallest input by hand. Watch indexes, nulls and recursion depth.";
            case COMPILE_ERROR -> "Write the signature first, and compile early.";
            case OUTPUT_LIMIT_EXCEEDED -> "Remove print statements from loops.";
            case ACCEPTED, JUDGE_ERROR -> "";
        };
    }
}
