package onsite.coach.evidence;

import java.time.Duration;
import java.util.Optional;

/// The observed facts about one attempt at an exercise.
///
/// @param accepted whether it was solved in the end
/// @param submissions how many were judged; at least 1
/// @param hints how many were opened
/// @param editorialOpened before it was solved
/// @param spent from opening to the last submission; empty if the attempt wasn't timed
/// @param expected the expected time for its difficulty
/// @param complexityRight whether the claimed complexity was right; empty if none was claimed
/// @param bruteForce whether the code passed only because the known task's inputs are small
public record AttemptEvidence(
        boolean accepted,
        int submissions,
        int hints,
        boolean editorialOpened,
        Optional<Duration> spent,
        Duration expected,
        Optional<Boolean> complexityRight,
        boolean bruteForce) {

    public AttemptEvidence {
        if (submissions < 1 || hints < 0) {
            throw new IllegalArgumentException(submissions + " submissions and " + hints + " hints");
        }
        if (!expected.isPositive() || spent.filter(Duration::isNegative).isPresent()) {
            throw new IllegalArgumentException("spent " + spent + " of " + expected);
        }
    }

    /// The time as a multiple of the expected one.
    Optional<Double> pace() {
        return spent.map(time -> (double) time.toMillis() / expected.toMillis());
    }
}
