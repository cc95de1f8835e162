package onsite.app.exercises.squash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.report.VerdictSummary;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;

/// Describes a bug squash's judgement: the name of the hidden test that fails, then the candidate's own tests.
///
/// @param all whether the hidden tests were run
record SquashReport(Judgement judgement, boolean all) {

    Report build() {
        var blocks = new ArrayList<ReportBlock>();
        blocks.add(new ReportBlock.Paragraph(finding()));
        if (!judgement.cases().isEmpty()) {
            blocks.add(new TestResultsFigure(judgement.cases(), all));
        }
        if (all || judgement.verdict() != Verdict.ACCEPTED) {
            return report(VerdictBadge.of(judgement), VerdictSummary.passed(judgement, "test"), blocks);
        }
        return judgement.cases().stream().allMatch(test -> test.expected().isEmpty())
                ? report(TestResultsFigure.RAN, "", blocks)
                : report(
                        VerdictBadge.of(Verdict.ACCEPTED, "Your tests pass"),
                        "Submit to run the hidden tests.",
                        blocks);
    }

    private Report report(VerdictBadge badge, String summary, List<ReportBlock> blocks) {
        return new Report(judgement.verdict(), badge.label(), badge, summary, judgement.diagnostics(), blocks);
    }

    /// Describes a failure that the listed tests don't show; may be empty.
    private String finding() {
        Optional<Failure> failure = judgement.failure();
        if (failure.isEmpty()) {
            return "";
        }
        String test = failure.get().test();
        String message = judgement.diagnostics().isEmpty() ? failure.get().message() : "";
        if (test.isEmpty()) {
            return message;
        }
        boolean shown = judgement.testsPassed() == 0
                && judgement.cases().stream().anyMatch(each -> each.name().equals(test));
        return all
                ? "%s fails: “%s”. %s"
                        .formatted(shown ? "The example" : "A hidden test", test, message)
                        .strip()
                : "";
    }
}
