package onsite.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import onsite.codebase.Codebase;
import onsite.exercise.CheckDepth;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.integration.IntegrationExercise.Version;
import onsite.integration.IntegrationGrader.Detail;
import onsite.integration.IntegrationGrader.Seeded;
import onsite.integration.scenario.Transcript;
import onsite.runner.ProgramRunner;

/// Content check: verifies that an integration exercise is fair by grading its own programs. Each method returns
/// sentences that tell the author what to fix.
public record IntegrationCheck(IntegrationExercise exercise, Supplier<ProgramRunner> programRunner) {

    /// The solution has to pass every part. In a proof, the starter has to run and fail, and Python's versions are
    /// checked.
    public List<String> mistakes(Language language, CheckDepth depth) throws InterruptedException {
        var mistakes = new ArrayList<>(right("The solution in " + language.label(), exercise.solution(language)));
        if (depth == CheckDepth.SOLUTIONS) {
            return mistakes;
        }
        Judgement starter = judge(exercise.starter(language), List.of(new Seeded(1, 1)));
        if (starter.verdict() != Verdict.WRONG_ANSWER) {
            mistakes.add("The starter in " + language.label() + " has to run, and fail part 1. " + why(starter));
        }
        if (language == Language.PYTHON) {
            for (Version version : exercise.versions()) {
                mistakes.addAll(mistakes(version));
            }
            IntStream.rangeClosed(1, exercise.parts().size())
                    .filter(part -> exercise.versions().stream().noneMatch(version -> version.part() == part))
                    .forEach(part -> mistakes.add("Add a version that fails part " + part + "."));
        }
        return mistakes;
    }

    /// A wrong version has to break its own rule, in its own part.
    List<String> mistakes(Version version) throws InterruptedException {
        String name = "The version '" + version.about() + "'";
        if (version.part() == 0) {
            return right(name, version.program());
        }
        Judgement judged = judge(version.program(), IntegrationGrader.scenarios(version.part(), version.part()));
        return rule(judged).equals(version.rule())
                ? List.of()
                : List.of("%s should break the rule %s in part %s. %s"
                        .formatted(name, version.rule(), version.part(), why(judged)));
    }

    private List<String> right(String name, Codebase code) throws InterruptedException {
        Judgement judged =
                judge(code, IntegrationGrader.scenarios(exercise.parts().size(), 1));
        return judged.verdict() == Verdict.ACCEPTED ? List.of() : List.of(name + " should pass. " + why(judged));
    }

    private Judgement judge(Codebase code, List<Seeded> scenarios) throws InterruptedException {
        var submission = new Submission(exercise.id(), code.language(), code.files(), Optional.empty());
        return new IntegrationGrader(exercise, 1, programRunner)
                .grade(submission, scenarios, Detail.PLAIN, JudgingListener.NONE);
    }

    private static String rule(Judgement judgement) {
        return IntegrationGrader.transcript(judgement).map(Transcript::rule).orElse("");
    }

    private static String why(Judgement judgement) {
        String rule = rule(judgement);
        return judgement
                .failure()
                .map(failure -> (rule.isEmpty() ? "" : failure.test() + ", " + rule + ": ") + failure.message())
                .orElse("It passes.");
    }
}
