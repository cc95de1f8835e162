package onsite.app.squash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.practice.CompilerMessageView;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.practice.NextStep;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.SubmissionResultView;
import onsite.app.submissions.VerdictBadge;
import onsite.app.submissions.VerdictSummary;
import onsite.app.text.DisplaySanitizer;
import onsite.app.web.HighlightedDiff;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// The view model of a bug squash's run or submission.
///
/// @param scope `all`, `samples` or `custom`
/// @param pending whether the verdict is still being computed
/// @param finding describes a failure that the listed tests don't show; may be empty
/// @param tests those that the candidate may see
public record SquashReport(
        String id,
        String address,
        String language,
        String scope,
        Optional<VerdictBadge> verdict,
        boolean pending,
        String gist,
        List<CompilerMessageView> messages,
        String finding,
        List<SubmissionResultView.Case> tests,
        Optional<NextStep> next) {

    /// The label for runs without an expected output.
    private static final VerdictBadge RAN = new VerdictBadge("Output", "play", "v-wait");

    public SquashReport {
        messages = List.copyOf(messages);
        tests = List.copyOf(tests);
    }

    /// @param next only called after a success
    static SquashReport of(StoredSubmission stored, boolean awaited, Supplier<Optional<NextStep>> next) {
        Optional<Judgement> judged = stored.judgement();
        boolean all = stored.counts();
        boolean accepted =
                judged.filter(each -> each.verdict() == Verdict.ACCEPTED).isPresent();
        return new SquashReport(
                stored.id().text(),
                ExerciseRegistry.address(stored.submission().exercise()),
                stored.submission().language().id(),
                all ? "all" : stored.scope() instanceof TestScope.Samples ? "samples" : "custom",
                judged.map(each -> all ? VerdictBadge.of(each) : signOfRun(each)),
                judged.isEmpty() && awaited,
                judged.map(each -> all ? VerdictSummary.passed(each, "test") : gistOfRun(each))
                        .orElse(""),
                judged.map(CompilerMessageView::of).orElse(List.of()),
                judged.map(each -> finding(each, all)).orElse(""),
                judged.map(SquashReport::tests).orElse(List.of()),
                all && accepted ? next.get() : Optional.empty());
    }

    public boolean solved() {
        return scope.equals("all") && verdict.filter(VerdictBadge::accepted).isPresent();
    }

    private static boolean comparesNothing(Judgement run) {
        return run.verdict() == Verdict.ACCEPTED
                && run.cases().stream().allMatch(test -> test.expected().isEmpty());
    }

    private static VerdictBadge signOfRun(Judgement run) {
        if (comparesNothing(run)) {
            return RAN;
        }
        return run.verdict() == Verdict.ACCEPTED
                ? VerdictBadge.of(run.verdict(), "Your tests pass")
                : VerdictBadge.of(run);
    }

    private static String gistOfRun(Judgement run) {
        if (run.verdict() != Verdict.ACCEPTED) {
            return VerdictSummary.passed(run, "test");
        }
        return comparesNothing(run) ? "" : "Submit to run the hidden tests.";
    }

    /// @param all whether the hidden tests were run
    static String finding(Judgement judgement, boolean all) {
        Optional<Failure> failure = judgement.failure();
        if (failure.isEmpty()) {
            return "";
        }
        String test = failure.get().test();
        String message = judgement.diagnostics().isEmpty() ? failure.get().message() : "";
        if (test.isEmpty()) {
            return DisplaySanitizer.of(message);
        }
        boolean shown = judgement.testsPassed() == 0
                && judgement.cases().stream().anyMatch(each -> each.name().equals(test));
        return all
                ? DisplaySanitizer.of("%s fails: “%s”. %s"
                        .formatted(shown ? "The example" : "A hidden test", test, message)
                        .strip())
                : "";
    }

    private static List<SubmissionResultView.Case> tests(Judgement judgement) {
        var tests = new ArrayList<SubmissionResultView.Case>();
        boolean failedBefore = false;
        for (CaseResult test : judgement.cases()) {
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
                Optional.of(pair.map(HighlightedDiff.Pair::actual).orElseGet(() -> HighlightedDiff.plain(output))));
    }
}
