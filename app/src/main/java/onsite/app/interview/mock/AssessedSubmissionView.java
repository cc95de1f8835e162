package onsite.app.interview.mock;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.report.ResultViewBuilder;
import onsite.app.platform.report.SubmissionResultView;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.mock.TestGroups;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// A submission during an online assessment: its examples in full, and only a count of the hidden tests.
public record AssessedSubmissionView(
        String id,
        String language,
        VerdictBadge verdict,
        TestGroups groups,
        List<SubmissionResultView.Case> examples,
        Optional<String> fallback) {
    /// @return empty if the usual result gives no test away
    static Optional<AssessedSubmissionView> of(StoredSubmission run, Problem problem, ResultViewBuilder results) {
        return run.judgement()
                .filter(judgement -> run.counts())
                .filter(judgement ->
                        judgement.verdict() != Verdict.COMPILE_ERROR && judgement.verdict() != Verdict.JUDGE_ERROR)
                .map(judgement -> new AssessedSubmissionView(
                        run.id().text(),
                        run.submission().language().id(),
                        VerdictBadge.of(judgement.verdict()),
                        TestGroups.of(judgement),
                        results.view(onExamples(run, judgement, problem), Optional.of(problem))
                                .cases(),
                        judgement.fallback()));
    }

    private static StoredSubmission onExamples(StoredSubmission run, Judgement judgement, Problem problem) {
        List<Judgement.CaseResult> examples =
                judgement.cases().stream().limit(problem.examples().size()).toList();
        var judged = new StoredSubmission.Judged(judgement.withCases(examples), run.at(), true);
        return new StoredSubmission(
                run.id(), run.submission(), new TestScope.Samples(), run.at(), run.owed(), Optional.of(judged));
    }
}
