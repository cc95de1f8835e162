package onsite.judge.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.ExampleSubmission;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.TestScope;
import onsite.judge.Judge;
import onsite.judge.ReferenceSolutionRunner;

/// Checks the time complexity in `problem.yaml` against the accepted solutions. Their verdict runs are usually enough;
/// a doubtful one is measured at more sizes, and reported only if it contradicts the claim twice.
record DeclaredComplexityCheck(Judge judge, ReferenceSolutionRunner solutions) {
    /// @param accepted solutions with the verdicts' own runs
    /// @return a sentence for each solution that contradicts the claim
    List<String> contradictions(Problem problem, Map<ExampleSubmission, Judgement> accepted)
            throws IOException, InterruptedException {
        Map<ExampleSubmission, Optional<ComplexityClass>> shown = new LinkedHashMap<>();
        accepted.forEach((solution, judgement) ->
                shown.put(solution, judgement.complexity().flatMap(MeasuredComplexity::measured)));
        Optional<ExampleSubmission> reference = accepted.keySet().stream()
                .filter(each -> each.file().equals(solutions.referenceFile(problem)))
                .findFirst();
        List<String> contradictions = new ArrayList<>();
        for (ExampleSubmission solution : doubted(problem.complexity().time(), shown, reference)) {
            if (contradiction(problem, solution).isPresent()) {
                contradiction(problem, solution).ifPresent(contradictions::add);
            }
        }
        return contradictions;
    }

    /// The solutions to measure again: each that shows a different class than claimed, and the reference if none
    /// shows the claimed one.
    ///
    /// @param shown the class that each solution's verdict run shows, if any
    static <T> List<T> doubted(
            ComplexityClass claimed, Map<T, Optional<ComplexityClass>> shown, Optional<T> reference) {
        List<T> doubted = new ArrayList<>();
        shown.forEach((solution, growth) -> {
            if (growth.filter(other -> other != claimed).isPresent()) {
                doubted.add(solution);
            }
        });
        if (!shown.containsValue(Optional.of(claimed))) {
            reference.filter(solution -> !doubted.contains(solution)).ifPresent(doubted::add);
        }
        return doubted;
    }

    /// Measures an accepted solution fully, and describes how it contradicts `problem.yaml`. Empty unless the
    /// result is conclusive.
    private Optional<String> contradiction(Problem problem, ExampleSubmission packaged)
            throws IOException, InterruptedException {
        return judge.judge(
                        problem,
                        ReferenceSolutionRunner.read(problem, packaged),
                        new TestScope.All(),
                        JudgingListener.NONE)
                .complexity()
                .flatMap(complexity -> complexity
                        .measured()
                        .filter(measured -> measured != complexity.expected())
                        .map(measured ->
                                "problem.yaml says time %s, but over the scale family %s grows like %s (exponent %s)"
                                        .formatted(
                                                complexity.expected().notation(),
                                                problem.directory().relativize(packaged.file()),
                                                measured.notation(),
                                                String.format(Locale.ROOT, "%.2f", complexity.exponent()))));
    }
}
