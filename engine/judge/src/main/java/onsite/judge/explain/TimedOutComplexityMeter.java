package onsite.judge.explain;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.HarnessSession;
import onsite.runner.run.RunLog;

/// Measures the time complexity of a submission that was too slow, at the sizes that it completed and at smaller ones
/// generated on demand. Thread-safe.
///
/// @param budget CPU time
public record TimedOutComplexityMeter(ReducedSizeInputs smaller, FunctionSubmissionRunner runner, Duration budget) {
    private static final int SMALLER_SIZES = 6;
    private static final int PASSES = 4;
    private static final long ENOUGH_MICROS = 100_000;
    private static final int TAIL_SAMPLES_MIN = 5;
    private static final long TAIL_MAX = 300;
    private static final Duration CPU_PER_TEST = Duration.ofSeconds(1);

    /// @param stated the candidate's claim
    /// @param failed the first test that took too long
    /// @return empty if there is no scale family
    public Optional<MeasuredComplexity> measure(
            Problem problem,
            Optional<ComplexityClass> stated,
            Program program,
            List<TestCase> cases,
            RunLog log,
            TestCase failed)
            throws IOException, InterruptedException, BrokenPackageException {
        ComplexityClass expected = problem.complexity().time();
        List<GrowingTestSeries> families = GrowingTestSeries.of(cases, log, TestCase::isSized);
        if (families.isEmpty()) {
            return Optional.empty();
        }
        boolean scaled = failed.isSized();
        GrowingTestSeries family = families.stream()
                .filter(each -> each.name().equals(failed.family()))
                .findFirst()
                .orElse(families.getFirst());
        SortedMap<Long, Long> least = new TreeMap<>();
        family.samples().forEach(each -> least.put(each.size(), each.amount()));
        var sizes = new ArrayList<>(smaller.of(problem, family.tests(), SMALLER_SIZES));
        family.tests().stream()
                .filter(test -> scaled && test.size() < failed.size())
                .forEach(sizes::add);
        try (HarnessSession session = runner.openSession(program, problem.limits(), CPU_PER_TEST)) {
            var spending = new MeasurementBudget(session, budget);
            boolean clear = false;
            for (int pass = 0; pass < PASSES && !clear; pass++) {
                for (TestCase test : sizes) {
                    boolean again = least.getOrDefault((long) test.size(), 0L) <= ENOUGH_MICROS;
                    if (again && !session.hasEnded() && !spending.isOver(1)) {
                        TimeComplexityMeter.run(session, List.of(test), least);
                    }
                }
                clear = pass > 0 && fit(expected, least).measured().isPresent();
            }
        }
        if (failed.countsForVerdict() && !fit(expected, least).measured().equals(Optional.of(expected))) {
            expected = problem.complexity().acceptedTime();
        }
        var curve = new ComplexityCurves(List.of(tail(least)), evidence(expected, stated));
        return Optional.of(ComplexityCurves.complexity(expected, fit(expected, least), curve.check(stated)));
    }

    /// Refits with one more point, from a run with a longer limit. That point tells the most, because at small
    /// sizes warm-up hides the growth.
    public static MeasuredComplexity with(MeasuredComplexity known, long size, long cpuMicros) {
        SortedMap<Long, Long> least = new TreeMap<>(Map.of(size, cpuMicros));
        known.points().forEach(each -> least.putIfAbsent(each.size(), each.cpuMicros()));
        return ComplexityCurves.complexity(known.expected(), fit(known.expected(), least), known.statement());
    }

    /// Refits without the smallest size, where a linear term can hide a quadratic one.
    public static MeasuredComplexity withoutSmallest(MeasuredComplexity known) {
        SortedMap<Long, Long> least = new TreeMap<>();
        known.points().forEach(each -> least.put(each.size(), each.cpuMicros()));
        least.pollFirstEntry();
        return ComplexityCurves.complexity(known.expected(), fit(known.expected(), least), known.statement());
    }

    private static ComplexityCurveFit fit(ComplexityClass expected, SortedMap<Long, Long> least) {
        return ComplexityCurveFit.of(expected, tail(least), ComplexityCurveFit.Evidence.TOO_SLOW);
    }

    /// Chooses the thresholds for checking a claim. The timeout is evidence against the expected class, but not
    /// against a claim of a worse one.
    private static ComplexityCurveFit.Evidence evidence(ComplexityClass expected, Optional<ComplexityClass> stated) {
        return stated.isPresent() && stated.get().compareTo(expected) > 0
                ? ComplexityCurveFit.Evidence.REPEATED
                : ComplexityCurveFit.Evidence.TOO_SLOW;
    }

    /// Drops the fastest samples, which warm-up dominates.
    private static List<ComplexitySample> tail(SortedMap<Long, Long> least) {
        List<ComplexitySample> samples = TimeComplexityMeter.samples(least);
        long slowest =
                samples.stream().mapToLong(ComplexitySample::amount).max().orElse(0);
        int last = samples.size() - TAIL_SAMPLES_MIN;
        return IntStream.range(0, samples.size())
                .filter(i -> i >= last || samples.get(i).amount() >= slowest / TAIL_MAX)
                .mapToObj(samples::get)
                .toList();
    }
}
