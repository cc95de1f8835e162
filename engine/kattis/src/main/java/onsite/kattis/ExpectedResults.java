package onsite.kattis;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.exercise.Verdict;

/// The expected results of a packaged submission.
///
/// @param tests a glob over the names of the tests that it applies to; empty for all
/// @param permitted each of these tests must get one of these verdicts
/// @param required at least one test must get one of these verdicts
/// @param message text that the `judgemessage.txt` of one test must contain
record ExpectedResults(
        Optional<String> tests,
        Set<Verdict> permitted,
        Set<Verdict> required,
        Optional<GradingRule.Range> score,
        Optional<String> message) {

    /// All verdicts that the format distinguishes.
    static final Set<Verdict> ANY = Set.copyOf(
            EnumSet.of(Verdict.ACCEPTED, Verdict.WRONG_ANSWER, Verdict.TIME_LIMIT_EXCEEDED, Verdict.RUN_TIME_ERROR));

    ExpectedResults {
        permitted = Set.copyOf(permitted);
        required = Set.copyOf(required);
    }

    static ExpectedResults of(Set<Verdict> permitted, Set<Verdict> required) {
        return new ExpectedResults(Optional.empty(), permitted, required, Optional.empty(), Optional.empty());
    }

    /// Whether a timeout is forbidden on every test.
    boolean forbidsSlowness() {
        return tests.isEmpty() && !permitted.contains(Verdict.TIME_LIMIT_EXCEEDED);
    }

    /// Formats verdicts for a message.
    static String shown(Set<Verdict> verdicts) {
        return new TreeSet<>(verdicts).stream().map(Verdict::label).collect(Collectors.joining(" or "));
    }

    /// Maps to the format's verdicts, in which exceeding the memory or output limit is a run-time error.
    static Verdict coarse(Verdict verdict) {
        return switch (verdict) {
            case MEMORY_LIMIT_EXCEEDED, OUTPUT_LIMIT_EXCEEDED -> Verdict.RUN_TIME_ERROR;
            case ACCEPTED, WRONG_ANSWER, TIME_LIMIT_EXCEEDED, RUN_TIME_ERROR, COMPILE_ERROR, JUDGE_ERROR -> verdict;
        };
    }
}
