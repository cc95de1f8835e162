package onsite.judge.explain;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.Judgement.MeasuredMemory.Kind;
import onsite.exercise.Problem;
import onsite.judge.explain.HeapMeasurementSession.HeapUsage;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;

/// Measures how a submission's heap usage grows over the scale families: in total, and without the input, which is the
/// extra space that interviewers ask about. Thread-safe.
///
/// The language's runtime measures each test in a separate process. Python counts peak memory exactly. Java and Go
/// count allocations, an upper bound, and can sample the live heap, a lower bound. Sampling is expensive, so it's only
/// done if allocations grow faster than the input and the answer. A class is reported if both bounds agree, and a worse
/// class than expected only if two processes find that much live memory.
///
/// Byte counts have no noise, so small sizes tell as much as large ones and cost less. The package generates some below
/// its usual sizes.
///
/// @param budget CPU time
public record MemoryMeter(ReducedSizeInputs smaller, Duration budget) {
    private static final int SMALLER_SIZES = 6;
    private static final int SIZES_MIN = 2;
    private static final int REHEARSALS = 3;
    private static final int LOOKS = 3;
    private static final int PATIENCE = 4;
    private static final int INPUT_PER_EXTRA_BYTE = 8;
    private static final int SIZES_LOOKED_AT = 5;
    private static final long BYTES_TO_LOOK_AT = 64 << 10;

    /// By this size, cached small numbers and initial capacities no longer hide any growth.
    private static final int CONCLUSIVE_SIZE_MIN = 4_000;

    private static final int CONCLUSIVE_SIZES_MIN = 6;

    /// The submission being measured, with its warm-up tests.
    private record Subject(Problem problem, MeasuringProcess process, List<TestCase> rehearsals) {}

    /// @param cases the package's tests
    /// @return empty if it couldn't be measured
    public Optional<MeasuredMemory> measure(Problem problem, MeasuringProcess process, List<TestCase> cases)
            throws IOException, InterruptedException, BrokenPackageException {
        Collection<List<TestCase>> families = families(cases);
        if (families.isEmpty()) {
            return Optional.empty();
        }
        var subject = new Subject(
                problem,
                process,
                cases.stream().filter(TestCase::isSmall).limit(REHEARSALS).toList());
        List<List<TestCase>> sizes = new ArrayList<>();
        for (List<TestCase> family : families) {
            List<TestCase> more = new ArrayList<>(smaller.of(problem, family, SMALLER_SIZES));
            more.addAll(family);
            sizes.add(more);
        }
        ComplexityClass least = MemoryBaseline.growth(families);
        ComplexityClass space = problem.complexity().space();
        return conclude(subject, sizes, least, space.compareTo(least) > 0 ? space : least, budget);
    }

    private Optional<MeasuredMemory> conclude(
            Subject subject,
            List<List<TestCase>> sizes,
            ComplexityClass least,
            ComplexityClass expected,
            Duration budget)
            throws IOException, InterruptedException {
        List<List<HeapUsage>> weighed = new ArrayList<>();
        HeapMeasurementSession weighing = weighing(subject, budget);
        weighing.warmUp(sizes.stream().map(List::getFirst).toList());
        for (List<TestCase> family : sizes) {
            double share = (weighed.size() + 1.0) / sizes.size();
            weighed.add(weighing.measure(
                    family, 0, share, soFar -> isAsExpected(subject.problem(), soFar, least, expected)));
        }
        Duration left = weighing.left();
        boolean hasSizesToFit = hasSizesToFit(sizes);
        boolean mayRetry = budget.equals(this.budget);
        if (mayRetry && hasSizesToFit && !hasSizesToFit(weighed)) {
            // On a slow machine, starting the process can take most of the budget.
            return conclude(subject, sizes, least, expected, budget.multipliedBy(PATIENCE));
        }
        if (weighed.stream().allMatch(family -> family.size() < SIZES_MIN)) {
            return Optional.empty();
        }
        ComplexityCurveFit most = MemoryComplexityFit.of(expected, weighed, HeapUsage::allocated);
        boolean isExact = weighed.stream().flatMap(List::stream).allMatch(HeapUsage::isExact);
        if (isExact && most.isDoubtful() && mayRetry) {
            // On a slow machine, the sizes within the budget can be too small to be sure.
            return conclude(subject, sizes, least, expected, budget.multipliedBy(PATIENCE));
        }
        Kind kind = isExact ? Kind.HELD : Kind.ALLOCATED;
        MeasuredMemory total = isExact || most.measured().equals(Optional.of(least))
                ? memory(expected, most, kind)
                : lookedAt(subject, weighed, expected, most, left);
        MeasuredMemory extra = extra(subject.problem(), sizes, weighed, kind, total);
        if (extra.measured().isEmpty() && hasSizesToFit && isNearlyInPlace(weighed) && mayRetry) {
            // Too few sizes fit into the budget, or the runtime allocated something of its own during a test.
            return conclude(subject, sizes, least, expected, budget.multipliedBy(PATIENCE));
        }
        return Optional.of(total.withExtra(extra));
    }

    private static boolean hasSizesToFit(List<? extends List<?>> families) {
        return families.stream().anyMatch(family -> family.size() >= ComplexityCurveFit.POINTS_MIN);
    }

    /// Whether a family's smaller sizes clearly show that the code needs no more than expected. The largest sizes take
    /// most of the time, so only the other cases get them.
    private static boolean isAsExpected(
            Problem problem, List<HeapUsage> family, ComplexityClass least, ComplexityClass expected) {
        if (family.size() < CONCLUSIVE_SIZES_MIN || family.getLast().test().size() < CONCLUSIVE_SIZE_MIN) {
            return false;
        }
        // Allocations are an upper bound, so they only settle the total if they grow like the input.
        ComplexityClass wanted = family.stream().allMatch(HeapUsage::isExact) ? expected : least;
        ComplexityClass space = problem.complexity().space();
        return MemoryComplexityFit.of(expected, List.of(family), HeapUsage::allocated)
                        .measured()
                        .equals(Optional.of(wanted))
                && MemoryComplexityFit.ofExtra(space, List.of(family))
                        .measured()
                        .equals(Optional.of(space));
    }

    /// Whether each family's largest test needed little memory besides its input.
    private static boolean isNearlyInPlace(List<List<HeapUsage>> families) {
        return families.stream()
                .filter(family -> !family.isEmpty())
                .map(List::getLast)
                .allMatch(last -> last.extra() * INPUT_PER_EXTRA_BYTE <= last.input());
    }

    /// Fits the extra space. Allocations include garbage, so Java and Go are only reported as worse than expected
    /// if the total agrees.
    private static MeasuredMemory extra(
            Problem problem,
            List<List<TestCase>> sizes,
            List<List<HeapUsage>> weighed,
            Kind kind,
            MeasuredMemory total) {
        ComplexityClass space = problem.complexity().space();
        ComplexityClass answer = MemoryBaseline.answer(problem.signature(), sizes);
        ComplexityClass expected = space.compareTo(answer) > 0 ? space : answer;
        ComplexityCurveFit fit = MemoryComplexityFit.ofExtra(expected, weighed);
        boolean mayBeGarbage = kind == Kind.ALLOCATED
                && fit.isSlowerThan(expected)
                && !fit.measured().equals(total.measured());
        boolean needsNoAnswer = fit.measured().isPresent() && !fit.isSlowerThan(space);
        return memory(needsNoAnswer ? space : expected, mayBeGarbage ? fit.notClear() : fit, kind);
    }

    /// Samples the live heap and compares its growth with that of the allocations.
    ///
    /// @param left the remaining budget
    private MeasuredMemory lookedAt(
            Subject subject,
            List<List<HeapUsage>> weighed,
            ComplexityClass expected,
            ComplexityCurveFit most,
            Duration left)
            throws IOException, InterruptedException {
        List<TestCase> large = largest(weighed);
        ComplexityCurveFit live = live(subject, large, expected, left);
        boolean certain = live.isSlowerThan(expected)
                ? live(subject, large, expected, budget).measured().equals(live.measured())
                : live.measured().isPresent() && live.measured().equals(most.measured());
        return certain ? memory(expected, live, Kind.HELD) : memory(expected, most.notClear(), Kind.ALLOCATED);
    }

    private HeapMeasurementSession weighing(Subject subject, Duration most) throws IOException, InterruptedException {
        var weighing = new HeapMeasurementSession(subject.process().fresh(most), most);
        weighing.warmUp(subject.rehearsals());
        return weighing;
    }

    private ComplexityCurveFit live(Subject subject, List<TestCase> tests, ComplexityClass expected, Duration most)
            throws IOException, InterruptedException {
        List<HeapUsage> looked = weighing(subject, most).measure(tests, LOOKS, 1, _ -> false);
        return MemoryComplexityFit.of(expected, List.of(looked), HeapUsage::live);
    }

    /// The largest tests of the family that allocates most. A live heap sample must be large enough to stand out
    /// from the process's other objects.
    private static List<TestCase> largest(List<List<HeapUsage>> families) {
        List<TestCase> tests =
                families.stream().max(Comparator.comparingLong(MemoryMeter::most)).orElse(List.of()).stream()
                        .filter(each -> each.allocated() >= BYTES_TO_LOOK_AT)
                        .map(HeapUsage::test)
                        .toList();
        return tests.subList(Math.max(0, tests.size() - SIZES_LOOKED_AT), tests.size());
    }

    private static long most(List<HeapUsage> family) {
        return family.stream().mapToLong(HeapUsage::allocated).max().orElse(0);
    }

    private static Collection<List<TestCase>> families(List<TestCase> cases) {
        Map<String, List<TestCase>> families = new LinkedHashMap<>();
        for (TestCase test : cases) {
            if (test.kind() == TestCase.Kind.SCALE) {
                families.computeIfAbsent(test.family(), name -> new ArrayList<>())
                        .add(test);
            }
        }
        return families.values();
    }

    private static MeasuredMemory memory(ComplexityClass expected, ComplexityCurveFit fit, Kind kind) {
        return new MeasuredMemory(
                expected,
                fit.measured(),
                kind,
                fit.samples().stream()
                        .map(each -> new MeasuredMemory.Amount(each.size(), each.amount()))
                        .toList());
    }
}
