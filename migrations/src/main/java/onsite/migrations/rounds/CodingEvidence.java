package onsite.migrations.rounds;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.mock.StatedCost;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Verdict;

/// The record of a candidate's work on one coding problem. Times are measured on the problem's own timer.
///
/// @param allotted its part of the round's time
/// @param early whether the round ended in its first third
/// @param plans in order, like `attempts` and `hints`
/// @param attempts the submissions that got a verdict
/// @param counterexamples when the interviewer pointed to a failing case that the candidate hadn't seen
/// @param readSolution whether they opened the solution just before, or during the round
/// @param traced whether they had to trace their tests, because they couldn't run them
record CodingEvidence(
        Difficulty difficulty,
        TargetComplexity goal,
        Duration allotted,
        Duration used,
        boolean early,
        Questioned asked,
        Tested tested,
        List<Plan> plans,
        List<Attempt> attempts,
        List<Duration> hints,
        List<Duration> counterexamples,
        boolean readSolution,
        boolean traced) {

    /// The outcome of the clarifying questions that the candidate asked before their approach, from worst to best.
    enum Questioned {
        NONE,
        /// Only after they had started on a solution.
        LATE,
        NOT_UNDERSTOOD,
        UNDERSTOOD
    }

    /// The outcome of a test that the candidate wrote before submitting, from worst to best.
    enum Tested {
        NONE,
        EXAMPLE,
        NOT_RUN,
        NOT_TRACED,
        WRONG,
        RIGHT
    }

    /// An approach. Its words are for a reader, so both flags only say that it isn't blank. They differ in rounds from
    /// before the rubrics.
    ///
    /// @param named whether it counts as an explanation of the code, if only afterward
    /// @param clear whether it also counts for the points
    /// @param time empty if they didn't say
    /// @param space likewise
    record Plan(Duration at, boolean named, boolean clear, Optional<StatedCost> time, Optional<StatedCost> space) {}

    /// @param measured empty if the growth wasn't clear
    /// @param space the extra space that it needs at least
    /// @param reason why it failed, if no test shows that: a compiler's message, or a broken rule
    record Attempt(
            Duration at,
            Verdict verdict,
            int passed,
            int tests,
            Optional<ComplexityClass> measured,
            Optional<ComplexityClass> space,
            String reason,
            Optional<FollowUp> followUp) {
        boolean accepted() {
            return verdict == Verdict.ACCEPTED;
        }

        /// Whether the follow-up asks for faster code.
        boolean isSlow() {
            return followUp.filter(FollowUp::slow).isPresent();
        }

        /// Whether it passed only because the known task's inputs are small.
        boolean isBruteForce() {
            return followUp.filter(FollowUp::bruteForce).isPresent();
        }

        boolean needsMoreSpaceThan(ComplexityClass stated) {
            return space.filter(least -> least.compareTo(stated) > 0).isPresent();
        }

        /// Whether the code compiled, so that the verdict says something about the candidate.
        boolean ran() {
            return verdict != Verdict.COMPILE_ERROR;
        }

        /// The measured complexity, or the expected one if measuring was inconclusive.
        ComplexityClass growth(ComplexityClass expected) {
            return measured.orElse(expected);
        }

        /// Words such as `n²` may mean the bound in its own n, or what they spell in the tests' n. Either may be for
        /// one call or for all.
        boolean takes(StatedCost stated, TargetComplexity goal) {
            return Stream.concat(Stream.of(stated.growth()), StatedCost.spelledBy(stated.words()).stream())
                    .anyMatch(each -> takes(each, goal));
        }

        boolean takes(ComplexityClass stated, TargetComplexity goal) {
            return Stream.of(ComplexityClass.values())
                    .filter(total -> total == stated || goal.ofOneCall(total).equals(Optional.of(stated)))
                    .anyMatch(total -> takes(total, goal.total()));
        }

        /// Whether the code has this complexity. Measuring can miss a factor of log n, so code that
        /// looks faster than expected has the expected complexity, too.
        private boolean takes(ComplexityClass stated, ComplexityClass expected) {
            if (isSlow() && measured.isEmpty()) {
                return stated.compareTo(expected) > 0;
            }
            ComplexityClass growth = growth(expected);
            return stated == growth || (stated == expected && growth.compareTo(expected) < 0);
        }
    }

    ComplexityClass expected() {
        return goal.total();
    }

    /// The first of the fastest accepted submissions, without a follow-up if possible.
    Optional<Attempt> best() {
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
