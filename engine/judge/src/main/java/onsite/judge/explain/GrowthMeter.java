package onsite.judge.explain;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.exercise.Growth;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.judge.tests.TestCase;
import onsite.workshop.language.Program;
import onsite.workshop.run.FunctionRunner;
import onsite.workshop.run.HarnessSession;
import onsite.workshop.run.RunLog;

/// Measures the time complexity of an accepted submission on the scale families. Thread-safe.
///
/// The verdict's own run is enough if it's conclusive, as is usual in Go and Python. Java warms up during that run, so
/// the families are rerun several times in a fresh process, keeping the minimum per size. Reporting a worse class or
/// refuting a claim requires two processes to agree.
public final class GrowthMeter {
    private static final int ROUNDS_MIN = 2;
    private static final int OVERDRAFT = 2;
    private static final int ROUNDS_MAX = 12;
    private static final long TIMEABLE_MICROS = 5_000;

    private final FunctionRunner runner;
    private final Duration budget;

    /// @param budget CPU time
    public GrowthMeter(FunctionRunner runner, Duration budget) {
        this.runner = runner;
        this.budget = budget;
    }

    /// Estimates the complexity from the verdict's own run, without running anything more.
    ///
    /// @param stated the candidate's claim
    /// @return empty if the tests have no scale family
    public Optional<MeasuredComplexity> quickEstimate(
            Problem problem, Optional<Growth> stated, List<TestCase> cases, RunLog log) {
        Growth expected = problem.complexity().time();
        List<ScaleFamily> families = slowestFirst(cases, log);
        if (families.isEmpty()) {
            return Optional.empty();
        }
        var curves =
                new GrowthCurves(families.stream().map(ScaleFamily::samples).toList(), GrowthFit.Evidence.ONCE);
        GrowthFit fit = curves.fit(expected);
        return Optional.of(GrowthCurves.complexity(
                expected, curves.allShow(expected) ? fit : fit.notClear(), curves.check(stated)));
    }

    /// Whether the verdict's own run already shows the expected class for this family.
    private static boolean isSettled(Growth expected, ScaleFamily family) {
        return GrowthFit.of(expected, family.samples(), GrowthFit.Evidence.ONCE)
                .measured()
                .equals(Optional.of(expected));
    }

    private static List<ScaleFamily> slowestFirst(List<TestCase> cases, RunLog log) {
        List<ScaleFamily> all = ScaleFamily.of(cases, log);
        // Next to a follow-up's sizes, the standard tests may be too small to time.
        List<ScaleFamily> larger = all.stream()
                .filter(family -> !family.tests().getLast().countsForVerdict())
                .toList();
        return all.stream()
                .filter(family ->
                        larger.isEmpty() || larger.contains(family) || family.slowestMicros() >= TIMEABLE_MICROS)
                .sorted(Comparator.comparingLong(ScaleFamily::slowestMicros).reversed())
                .toList();
    }

    /// Measures an accepted submission again, in a fresh process.
    ///
    /// @param stated the candidate's claim
    /// @param log the verdict's own run, over the same cases
    public Optional<MeasuredComplexity> measure(
            Problem problem, Optional<Growth> stated, Program program, List<TestCase> cases, RunLog log)
            throws IOException, InterruptedException {
        Growth expected = problem.complexity().time();
        List<ScaleFamily> families = slowestFirst(cases, log);
        if (families.isEmpty()) {
            return Optional.empty();
        }
        boolean more = stated.isPresent() && stated.get() != expected;
        List<ScaleFamily> open = families.stream()
                .filter(family -> more || !isSettled(expected, family))
                .toList();
        Measured first = repeated(problem, stated, program, open.isEmpty() ? families : open);
        GrowthFit fit = first.alone().fit(expected);
        Optional<ComplexityClaim> statement = first.together().check(stated);
        if (fit.isSlowerThan(expected) || isRefuted(statement)) {
            Measured second = repeated(problem, stated, program, families);
            GrowthFit again = second.alone().fit(expected);
            if (fit.isSlowerThan(expected)) {
                fit = again.measured().equals(fit.measured()) ? fit : again.notClear();
            }
            statement = agreed(statement, second.together().check(stated));
        }
        return Optional.of(GrowthCurves.complexity(expected, fit, statement));
    }

    private static boolean isRefuted(Optional<ComplexityClaim> statement) {
        return statement
                .filter(found -> found.outcome() == ComplexityClaim.Outcome.REFUTED)
                .isPresent();
    }

    /// Combines two processes' checks of a claim; inconclusive unless they agree.
    private static Optional<ComplexityClaim> agreed(Optional<ComplexityClaim> first, Optional<ComplexityClaim> second) {
        return first.map(found -> second.filter(other -> other.outcome() == found.outcome())
                .orElseGet(() -> new ComplexityClaim(found.stated(), ComplexityClaim.Outcome.NOT_CLEAR, List.of())));
    }

    /// The measurements from one process.
    ///
    /// @param alone that process's minimum times
    /// @param together those merged with the verdict's own run, which gives the two runs needed to check a claim
    ///     even if the process had time for only one
    private record Measured(GrowthCurves alone, GrowthCurves together) {
        static Measured of(List<ScaleFamily> families, List<SortedMap<Long, Long>> least, int rounds) {
            List<List<GrowthSample>> together = new ArrayList<>();
            for (int i = 0; i < families.size(); i++) {
                SortedMap<Long, Long> both = new TreeMap<>(least.get(i));
                families.get(i).samples().forEach(each -> both.merge(each.size(), each.amount(), Math::min));
                together.add(GrowthMeter.samples(both));
            }
            return new Measured(
                    new GrowthCurves(least.stream().map(GrowthMeter::samples).toList(), evidence(rounds)),
                    new GrowthCurves(together, evidence(rounds + 1)));
        }

        private static GrowthFit.Evidence evidence(int runs) {
            return runs >= ROUNDS_MIN ? GrowthFit.Evidence.REPEATED : GrowthFit.Evidence.ONCE;
        }

        boolean isClear(Growth expected, Optional<Growth> stated) {
            return alone.fit(expected).measured().equals(Optional.of(expected))
                    && together.check(stated)
                            .filter(found -> found.outcome() == ComplexityClaim.Outcome.NOT_CLEAR)
                            .isEmpty();
        }
    }

    private Measured repeated(Problem problem, Optional<Growth> stated, Program program, List<ScaleFamily> families)
            throws IOException, InterruptedException {
        List<SortedMap<Long, Long>> least = new ArrayList<>();
        families.forEach(family -> least.add(new TreeMap<>()));
        try (HarnessSession session =
                runner.openSession(program, problem.limits(), problem.limits().cpuMax())) {
            var spending = new MeasurementBudget(session, budget);
            for (int round = 1; round <= ROUNDS_MAX; round++) {
                for (int i = 0; i < families.size(); i++) {
                    run(session, families.get(i).tests(), least.get(i));
                }
                boolean late = session.hasEnded() || spending.isOver(round < ROUNDS_MIN ? OVERDRAFT : 1);
                if (late || round >= ROUNDS_MIN) {
                    Measured measured = Measured.of(families, least, round);
                    if (late || measured.isClear(problem.complexity().time(), stated)) {
                        return measured;
                    }
                }
            }
        }
        return Measured.of(families, least, ROUNDS_MAX);
    }

    /// Runs the tests once and updates the minimum time for each size.
    static void run(HarnessSession session, List<TestCase> tests, SortedMap<Long, Long> least)
            throws InterruptedException {
        List<RunLog.Outcome> outcomes =
                session.ask(tests.stream().map(TestCase::input).toList());
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof RunLog.Answered answered) {
                least.merge((long) tests.get(i).size(), answered.cpuMicros(), Math::min);
            }
        }
    }

    static List<GrowthSample> samples(SortedMap<Long, Long> amounts) {
        return amounts.entrySet().stream()
                .map(entry -> new GrowthSample(entry.getKey(), entry.getValue()))
                .toList();
    }
}
