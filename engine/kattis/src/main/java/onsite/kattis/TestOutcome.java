package onsite.kattis;

import java.util.Map;
import java.util.Optional;
import onsite.exercise.Verdict;

/// The result of one test.
///
/// @param message one sentence, or what the validator reported
/// @param line of the submission where it crashed
/// @param actual the start of its output; empty for an interactive problem
/// @param feedback the validator's reports by file name
record TestOutcome(
        KattisTestCase test,
        Verdict verdict,
        String message,
        Optional<Integer> line,
        Optional<String> actual,
        String printed,
        Map<String, String> feedback,
        long cpuMicros,
        long memoryBytesMax) {
    TestOutcome {
        feedback = Map.copyOf(feedback);
    }

    boolean accepted() {
        return verdict == Verdict.ACCEPTED;
    }
}
