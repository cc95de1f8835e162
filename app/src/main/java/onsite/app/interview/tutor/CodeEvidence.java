package onsite.app.interview.tutor;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import onsite.app.platform.context.Feature;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.TerminalReport;
import onsite.app.platform.text.TerminalColors;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// The candidate's code, and what the judge makes of it.
///
/// @param problem present for a coding problem
record CodeEvidence(Submission code, Judgement judgement, Optional<Problem> problem) {
    private static final int REPORT_CHARACTERS_MAX = 6_000;

    boolean passes() {
        return judgement.verdict() == Verdict.ACCEPTED;
    }

    /// Whether nothing is left to give away.
    boolean isFinished() {
        return passes() && judgement.followUp().isEmpty();
    }

    /// Whether the code can be tried on an input.
    boolean takesInput() {
        return problem.isPresent() && judgement.verdict() != Verdict.COMPILE_ERROR;
    }

    Optional<FailingInput> failingInput() {
        return takesInput() ? judgement.failure().flatMap(FailingInput::of) : Optional.empty();
    }

    /// The result in words, for a model.
    String report(List<Feature> features, LoadedContent content) {
        if (problem.isPresent()) {
            return problemReport(problem.get());
        }
        var graded = new GradedSubmission(code, new TestScope.All(), judgement, Optional.empty());
        Report report = Feature.report(features, graded, content);
        return HumanFormat.truncate(
                String.join("\n", TerminalReport.lines(report, "", graded, TerminalColors.NONE)),
                REPORT_CHARACTERS_MAX);
    }

    private String problemReport(Problem task) {
        var text = new StringJoiner("\n").add(judgement.label());
        judgement
                .failure()
                .ifPresent(failure -> text.add(
                        failure.firstLine().map(line -> "Line " + line + ": ").orElse("") + failure.firstMessage()));
        failingInput().ifPresent(input -> text.add(input.describe(task.signature())));
        judgement
                .followUp()
                .ifPresent(followUp -> text.add("It doesn't handle this follow-up: " + followUp.question()));
        judgement
                .complexity()
                .flatMap(Judgement.MeasuredComplexity::measured)
                .ifPresent(growth -> text.add("Its time " + describe(growth, TargetComplexity.of(task)) + "."));
        return text.toString();
    }

    private static String describe(ComplexityClass measured, TargetComplexity goal) {
        return goal.unmeasuredBound().isPresent() ? goal.grows(measured) : "grows like " + measured.notation();
    }
}
