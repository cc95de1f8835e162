package onsite.kattis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.Verdict;

/// An example submission in a package.
///
/// @param path under `submissions/`, such as `accepted/fast.java`
/// @param annotated the verdicts in its `@EXPECTED_RESULTS@`, in addition to what its folder implies; empty without
///     such a line
/// @param forTimeLimit whether its slowest test is used to derive the time limit
/// @param tooSlow whether a stated time limit must be well below its slowest test
record KattisSubmission(
        String path,
        ProgramSource source,
        Optional<String> entry,
        List<ExpectedResults> expectations,
        Set<Verdict> annotated,
        boolean partial,
        boolean forTimeLimit,
        boolean tooSlow) {
    KattisSubmission {
        expectations = List.copyOf(expectations);
        annotated = Set.copyOf(annotated);
    }
}
