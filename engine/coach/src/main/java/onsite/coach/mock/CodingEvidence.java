package onsite.coach.mock;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Verdict;

/// The record of a candidate's work on one coding problem. Times are measured on the problem's own timer.
///
/// @param allotted its part of the round's time
/// @param early whether the round ended in its first third
/// @param attempts the submissions that got a verdict, in order, like `hints`
/// @param counterexamples when the interviewer pointed to a failing case that the candidate hadn't seen
/// @param readSolution whether they opened the solution just before, or during the round
/// @param traced whether they had to trace their tests, because they couldn't run them
public record CodingEvidence(
        Difficulty difficulty,
        TargetComplexity goal,
        Duration allotted,
        boolean early,
        List<Attempt> attempts,
        List<Duration> hints,
        List<Duration> counterexamples,
        boolean readSolution,
        boolean traced) {

    /// The outcome of a test that the candidate wrote before submitting, from worst to best.
    public enum Tested {
        NONE,
        EXAMPLE,
        NOT_RUN,
        NOT_TRACED,
        WRONG,
        RIGHT
    }

    /// @param measured empty if the growth wasn't clear
    /// @param space the extra space that it needs at least
    /// @param reason why it failed, if no test shows that: a compiler's message, or a broken rule
    public record Attempt(
            Duration at,
            Verdict verdict,
            int passed,
            int tests,
            Optional<ComplexityClass> measured,
            Optional<ComplexityClass> space,
            String reason,
            Optional<FollowUp> followUp) {
        public boolean accepted() {
            return verdict == Verdict.ACCEPTED;
        }

        /// Whether the follow-up asks for faster code.
        public boolean isSlow() {
            return followUp.filter(FollowUp::slow).isPresent();
        }

        /// Whether it passed only because the known task's inputs are small.
        boolean isBruteForce() {
            return followUp.filter(FollowUp::bruteForce).isPresent();
        }

        public boolean needsMoreSpaceThan(ComplexityClass stated) {
            return space.filter(least -> least.compareTo(stated) > 0).isPresent();
        }

        /// Whether the code compiled, so that the verdict says something about the candidate.
        boolean ran() {
            return verdict != Verdict.COMPILE_ERROR;
        }

        /// The measured complexity, or the expected one if measuring was inconclusive.
        public ComplexityClass growth(ComplexityClass expected) {
            return measured.orElse(expected);
        }

        /// Whether the code has this complexity. Measuring can miss a factor of log n, so code that
        /// looks faster than expected has the expected complexity, too.
        public boolean takes(ComplexityClass stated, ComplexityClass expected) {
            if (isSlow() && measured.isEmpty()) {
                return stated.compareTo(expected) > 0;
            }
            ComplexityClass growth = growth(expected);
            return stated == growth || (stated == expected && growth.compareTo(expected) < 0);
        }
    }

    public CodingEvidence {

        attempts = List.copyOf(attempts);
        hints = List.copyOf(hints);
        counterexamples = List.copyOf(counterexamples);
    }

    ComplexityClass expected() {
        return goal.total();
    }

    /// The first of the fastest accepted submissions, without a follow-up if possible.
    public Optional<Attempt> best() {
        return attempts.stream()
                .filter(Attempt::accepted)
                .min(Comparator.comparing(Attempt::isBruteForce)
                        .thenComparingInt(this::cost)
                        .thenComparing(each -> each.followUp().isPresent())
                        .thenComparing(Attempt::at));
    }

    private int cost(Attempt attempt) {
        return Math.max(attempt.isSlow() ? 1 : 0, attempt.growth(expected()).compareTo(expected()));
    }
}
