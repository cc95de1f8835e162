package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.judge.explain.TimedOutComplexityMeter;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCase;
import onsite.runner.run.RunLog;

/// Reconsiders a submission that exceeded a test's CPU limit.
///
/// The limit exists to reject the wrong complexity, so a submission whose time grows as expected may take longer. If
/// the measurement fails or is inconclusive, the usual limit decides. A large edge case has no growth to measure, so it
/// may take a fixed multiple of the reference solution's time.
record TimeoutRecheck(CpuLimitCalibrator limits, VerdictExplainer explainer) {
    /// Memoized recursion in Python takes ten times as long as filling a table in a loop, and twice
    /// that on a busy machine.
    private static final int TIMES_REFERENCE = 20;

    /// The minimum extended limit, as a multiple of the lowest CPU limit. A multiple of a near-zero reference time
    /// would mean little.
    private static final int TIMES_LEAST = 5;

    /// How much caches and garbage collection can add to the growth from one size to the next.
    private static final double GROWTH_TOLERATED = 3;

    /// Below this, most of the time is overhead.
    private static final long MICROS_MIN = 2_000;

    /// Judges the submission again with another limit.
    @FunctionalInterface
    interface Again {
        VerdictExplainer.JudgedRun under(Duration cpuLimit)
                throws IOException, InterruptedException, BrokenPackageException;
    }

    /// @param judged the run that decides the verdict
    /// @param growth of a submission that was too slow, if it was measured
    record Seen(VerdictExplainer.JudgedRun judged, Optional<MeasuredComplexity> growth) {}

    /// @param judged the run under the usual limit
    Seen at(VerdictExplainer.JudgedRun judged, Again again)
            throws IOException, InterruptedException, BrokenPackageException {
        if (!isSlowAtScale(judged) || jumps(judged)) {
            return new Seen(judged, Optional.empty());
        }
        Problem problem = judged.problem();
        Duration usual = limits.of(problem, judged.submission().language());
        TestCase slow = judged.conclusion().failed().getFirst();
        long referenceMicros =
                limits.referenceMicros(problem, judged.submission().language()).orElse(0);
        long usualMicros = usual.toNanos() / 1_000;
        long extremeMicros = Math.max(usualMicros, TIMES_REFERENCE * referenceMicros);
        Optional<MeasuredComplexity> growth = slow.isSized() ? explainer.growthOfSlow(judged, slow) : Optional.empty();
        if (slow.isSized() ? growth.filter(MeasuredComplexity::isAsExpected).isEmpty() : extremeMicros == usualMicros) {
            return new Seen(judged, growth);
        }
        Duration most = most(problem.limits(), referenceMicros);
        VerdictExplainer.JudgedRun patient = again.under(slow.isSized() ? most : min(most, extremeMicros));
        if (patient.conclusion().verdict() != Verdict.ACCEPTED) {
            return patient.conclusion().verdict() == Verdict.TIME_LIMIT_EXCEEDED
                    ? new Seen(judged, growth)
                    : new Seen(patient, Optional.empty());
        }
        Set<String> measured = new HashSet<>();
        long slowestMicros = 0;
        for (int i = patient.cases().size() - 1; i >= 0; i--) { // the largest of a family first
            TestCase test = patient.cases().get(i);
            long micros = patient.log().outcomes().get(i).cpuMicros();
            slowestMicros = Math.max(slowestMicros, micros);
            if (test.kind() == TestCase.Kind.EXTREME) {
                if (micros > extremeMicros) {
                    return new Seen(judged, Optional.empty());
                }
            } else if (micros > usualMicros && measured.add(test.family())) {
                Optional<MeasuredComplexity> upToHere = (test.family().equals(slow.family())
                                ? growth
                                : explainer.growthOfSlow(judged, test))
                        .map(each -> TimedOutComplexityMeter.with(each, test.size(), micros));
                if (upToHere.filter(MeasuredComplexity::isAsExpected).isEmpty()) {
                    return new Seen(judged, upToHere);
                }
            }
        }
        double times = (double) slowestMicros / Math.max(1, referenceMicros);
        return new Seen(patient, growth.map(each -> each.withTimesReference(times)));
    }

    private static Duration min(Duration duration, long micros) {
        return Duration.ofNanos(Math.min(duration.toNanos(), 1_000 * micros));
    }

    static Duration most(Limits limits, long referenceMicros) {
        var wanted = Duration.ofNanos(TIMES_REFERENCE * 1_000 * referenceMicros);
        Duration least = limits.cpuMin().multipliedBy(TIMES_LEAST);
        Duration most = wanted.compareTo(least) < 0 ? least : wanted;
        return most.compareTo(limits.cpuMax()) > 0 ? limits.cpuMax() : most;
    }

    /// Whether the time jumps from the last size that was fast enough to the first that wasn't. If
    /// so, there is no need to measure the growth before the verdict.
    private static boolean jumps(VerdictExplainer.JudgedRun judged) {
        int slow = judged.cases().indexOf(judged.conclusion().failed().getFirst());
        TestCase test = judged.cases().get(slow);
        if (slow == 0
                || !test.isSized()
                || !judged.cases().get(slow - 1).family().equals(test.family())) {
            return false;
        }
        List<RunLog.Outcome> outcomes = judged.log().outcomes();
        long micros = slow < outcomes.size()
                ? outcomes.get(slow).cpuMicros()
                : judged.log().cpuMicrosOfUnanswered();
        long before = Math.max(MICROS_MIN, outcomes.get(slow - 1).cpuMicros());
        ComplexityClass asked = judged.problem().complexity().acceptedTime();
        double growth = Math.exp(asked.logOfSteps(test.size())
                - asked.logOfSteps(judged.cases().get(slow - 1).size()));
        return micros > GROWTH_TOLERATED * growth * before;
    }

    /// Whether the only problem was speed, and only in scale tests and extreme cases. If an
    /// ordinary small test takes long, a constant factor is not the reason.
    private static boolean isSlowAtScale(VerdictExplainer.JudgedRun judged) {
        return judged.conclusion().verdict() == Verdict.TIME_LIMIT_EXCEEDED
                && judged.log().ending() != RunLog.Ending.WALL
                && judged.conclusion().failed().stream()
                        .allMatch(test -> test.isSized() || test.kind() == TestCase.Kind.EXTREME);
    }
}
