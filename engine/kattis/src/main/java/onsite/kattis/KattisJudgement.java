package onsite.kattis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import onsite.exercise.ExerciseId;
import onsite.exercise.JudgeResult;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.Language;
import onsite.exercise.Verdict;

/// The result of judging a submission by a Kattis package's rules, under which passing some tests may be enough.
///
/// @param verdict by the package's rules, which may accept despite failed tests
/// @param failure the test that prevented Accepted
/// @param score for a problem with scores
/// @param groups `sample` and `secret`, with their subgroups; empty if nothing could be graded
/// @param notes remarks for the user about this run, a sentence each
public record KattisJudgement(
        Verdict verdict,
        ExerciseId exercise,
        Language language,
        int testsPassed,
        int testsTotal,
        Optional<Failure> failure,
        List<CaseResult> cases,
        List<CompilerMessage> diagnostics,
        Timings timings,
        long memoryBytesMax,
        String sandbox,
        OptionalDouble score,
        List<TestGroupResult> groups,
        List<String> notes)
        implements JudgeResult {
    public KattisJudgement {
        cases = List.copyOf(cases);
        diagnostics = List.copyOf(diagnostics);
        groups = List.copyOf(groups);
        notes = List.copyOf(notes);
        if (testsPassed < 0 || testsPassed > testsTotal) {
            throw new IllegalArgumentException(testsPassed + " of " + testsTotal + " tests can't have passed");
        }
        if (verdict == Verdict.ACCEPTED && failure.isPresent()) {
            throw new IllegalArgumentException("what was accepted has no failure");
        }
    }

    /// Always empty: Kattis packages have no tests of growing size to measure.
    @Override
    public Optional<MeasuredComplexity> complexity() {
        return Optional.empty();
    }
}
