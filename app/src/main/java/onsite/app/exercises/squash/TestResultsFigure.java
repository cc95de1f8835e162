package onsite.app.exercises.squash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.HighlightedDiff;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.SubmissionResultView;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TerminalColors;
import onsite.codebase.diff.CodeDiff;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Verdict;

/// The tests in a bug squash's report, with their output. Hidden tests are never among them.
///
/// @param submitted whether the hidden tests were run, too
public record TestResultsFigure(List<CaseResult> results, boolean submitted) implements ReportBlock.Figure {
    /// The label for runs without an expected output.
    static final VerdictBadge RAN = new VerdictBadge("Output", "play", "v-wait");

    @Override
    public String template() {
        return "exercises/squash/tests";
    }

    @Override
    public void print(TerminalWriter out) {
        TerminalColors paint = out.paint();
        for (CaseResult test : results) {
            String output = test.actual().orElse("");
            String name = DisplaySanitizer.of(test.name()) + " (" + BugSquash.TESTS + ")";
            out.gap();
            if (test.verdict() != Verdict.ACCEPTED) {
                out.line("  " + paint.bad("✗ " + name) + " " + DisplaySanitizer.of(test.message()));
            } else {
                out.line("  " + (test.expected().isEmpty() ? name : paint.good("✓ " + name)));
            }
            if (test.expected().isEmpty()) {
                out.verbatim(output);
            } else if (test.verdict() == Verdict.WRONG_ANSWER) {
                out.line(paint.faint("    - expected, + yours"));
                out.diff(CodeDiff.between(test.expected().get(), output));
            }
            if (!test.printed().isEmpty()) {
                out.line(paint.faint("    standard error:"));
                out.verbatim(test.printed());
            }
        }
    }

    public List<SubmissionResultView.Case> cases() {
        var tests = new ArrayList<SubmissionResultView.Case>();
        boolean failedBefore = false;
        for (CaseResult test : results) {
            boolean failed = test.verdict() != Verdict.ACCEPTED;
            boolean onlyRan = !failed && test.expected().isEmpty();
            tests.add(new SubmissionResultView.Case(
                    test.name(),
                    onlyRan
                            ? RAN
                            : failed ? VerdictBadge.of(test.verdict()) : VerdictBadge.of(test.verdict(), "Passed"),
                    onlyRan || (failed && !failedBefore),
                    "",
                    Optional.of(evidence(test, tests.size())),
                    DisplaySanitizer.of(test.message()),
                    DisplaySanitizer.of(test.printed())));
            failedBefore |= failed;
        }
        return tests;
    }

    private static SubmissionResultView.Evidence evidence(CaseResult test, int index) {
        String output = DisplaySanitizer.of(test.actual().orElse(""));
        Optional<HighlightedDiff.Pair> pair =
                test.expected().map(expected -> HighlightedDiff.Pair.of(DisplaySanitizer.of(expected), output));
        String input = test.input().orElse("");
        return new SubmissionResultView.Evidence(
                "case-input-" + index,
                test.name(),
                input.replaceFirst("…\\z", ""),
                !input.endsWith("…"),
                pair.map(HighlightedDiff.Pair::expected),
                Optional.of(pair.map(HighlightedDiff.Pair::actual).orElseGet(() -> HighlightedDiff.plain(output))),
                "");
    }
}
