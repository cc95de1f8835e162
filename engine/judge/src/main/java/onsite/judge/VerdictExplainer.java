package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredComplexity.Point;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.judge.explain.CounterexampleFinder;
import onsite.judge.explain.LogFactorDetector;
import onsite.judge.explain.MemoryMeter;
import onsite.judge.explain.TimeComplexityMeter;
import onsite.judge.explain.TimedOutComplexityMeter;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.runner.language.Program;
import onsite.runner.run.RunLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds explanations to a verdict: the smallest counterexample of a failure, or the measured complexity of accepted or
/// slow code. Never changes the verdict, even if explaining fails.
///
/// @param othersWait whether other submissions are queued; they take priority over further timing of accepted
///     code, and over all memory measurements
record VerdictExplainer(
        CounterexampleFinder counterexamples,
        TimeComplexityMeter meter,
        TimedOutComplexityMeter slowMeter,
        MemoryMeter memoryMeter,
        BooleanSupplier othersWait) {
    private static final Logger LOG = LoggerFactory.getLogger(VerdictExplainer.class);

    /// A parameter counts as growing with n if it has at least n divided by this many elements.
    private static final int PART_THAT_GROWS = 16;

    /// Lets the verdict reach the screen first, because a sandbox starts at normal priority.
    private static final Duration HEAD_START = Duration.ofMillis(100);

    /// A submission being judged, with the results of its run.
    record JudgedRun(
            Problem problem,
            Submission submission,
            Program program,
            List<TestCase> cases,
            RunLog log,
            VerdictBuilder conclusion,
            FlakinessCheck repetition) {
        JudgedRun with(Program other) {
            return new JudgedRun(problem, submission, other, cases, log, conclusion, repetition);
        }

        /// Merges two accepted runs.
        JudgedRun followedBy(JudgedRun next) {
            conclusion.add(next.conclusion);
            List<TestCase> all =
                    Stream.concat(cases.stream(), next.cases.stream()).toList();
            return new JudgedRun(problem, submission, program, all, log.followedBy(next.log), conclusion, repetition);
        }
    }

    /// Measures the time complexity of a submission that was too slow; empty if that fails.
    ///
    /// @param slow the test that took too long
    Optional<MeasuredComplexity> growthOfSlow(JudgedRun judged, TestCase slow) throws InterruptedException {
        try {
            return slowMeter.measure(
                    judged.problem(),
                    judged.submission().statedTime(),
                    judged.program(),
                    judged.cases(),
                    judged.log(),
                    slow);
        } catch (IOException | BrokenPackageException | RuntimeException e) {
            LOG.warn("could not measure the growth on {}", judged.problem().slug(), e);
            return Optional.empty();
        }
    }

    /// Estimates the complexity from the verdict's own run, without running anything more.
    Optional<MeasuredComplexity> quickEstimate(JudgedRun judged) {
        if (judged.conclusion().verdict() != Verdict.ACCEPTED) {
            return Optional.empty();
        }
        Optional<ComplexityClass> stated = judged.submission().statedTime();
        return meter.quickEstimate(judged.problem(), stated, judged.cases(), judged.log())
                .or(() -> unmeasurable(judged));
    }

    /// Marks a stated complexity as inconclusive when there is nothing to measure.
    private static Optional<MeasuredComplexity> unmeasurable(JudgedRun judged) {
        return judged.submission()
                .statedTime()
                .map(stated -> new MeasuredComplexity(
                                judged.problem().complexity().time(), Optional.empty(), 0, List.of())
                        .withStatement(Optional.of(
                                new ComplexityClaim(stated, ComplexityClaim.Outcome.NOT_CLEAR, List.of()))));
    }

    /// Refines a measured complexity by inspecting the source for a log factor, which timings can't detect.
    MeasuredComplexity settled(JudgedRun judged, MeasuredComplexity complexity) {
        return LogFactorDetector.settled(
                complexity,
                judged.submission(),
                place -> judged.cases().stream()
                        .filter(test -> test.kind() == TestCase.Kind.SCALE)
                        .min(Comparator.comparingInt(test -> test.input().length()))
                        .filter(test -> LogFactorDetector.length(test.input(), place) >= test.size() / PART_THAT_GROWS)
                        .isPresent());
    }

    /// Whether [#explain] would run anything. A stated or scored complexity is checked even if
    /// others wait.
    boolean hasMoreToSay(VerdictBuilder conclusion, Optional<MeasuredComplexity> glance, JudgingListener progress) {
        if (conclusion.verdict() == Verdict.ACCEPTED) {
            return glance.isPresent()
                    && !glance.get().points().isEmpty()
                    && (glance.get().statement().isPresent() || !othersWait.getAsBoolean() || progress.isScored());
        }
        return !conclusion.failed().isEmpty()
                && (kindOf(conclusion.verdict()).isPresent() || conclusion.verdict() == Verdict.TIME_LIMIT_EXCEEDED);
    }

    private static Optional<CounterexampleFinder.Kind> kindOf(Verdict verdict) {
        return switch (verdict) {
            case WRONG_ANSWER -> Optional.of(CounterexampleFinder.Kind.WRONG_ANSWER);
            case RUN_TIME_ERROR -> Optional.of(CounterexampleFinder.Kind.RUN_TIME_ERROR);
            default -> Optional.empty();
        };
    }

    /// @param glance the complexity measured so far, if any
    /// @return the complexity after any further measurements
    Optional<MeasuredComplexity> explain(
            JudgedRun judged, Optional<MeasuredComplexity> glance, JudgingListener progress)
            throws InterruptedException {
        Optional<MeasuredComplexity> known = glance;
        VerdictBuilder conclusion = judged.conclusion();
        try {
            Optional<CounterexampleFinder.Kind> kind = kindOf(conclusion.verdict());
            if (kind.isPresent()) {
                shrink(judged, kind.get());
            } else if (conclusion.verdict() == Verdict.ACCEPTED) {
                known = inBackground(judged, glance, progress);
            } else if (judged.log().ending() == RunLog.Ending.WALL) {
                known = unmeasurable(judged); // it waits, which no size explains
            } else {
                TestCase failed = conclusion.failed().getFirst();
                Optional<MeasuredComplexity> slow = glance.isPresent() ? glance : growthOfSlow(judged, failed);
                slow.filter(each -> failed.isSized() || isSlower(each))
                        .ifPresent(each -> conclusion.addHint(describeGrowth(judged.problem(), each, failed)));
                known = slow.isPresent() ? addMemoryMeasurement(judged, slow, progress) : unmeasurable(judged);
            }
        } catch (IOException | BrokenPackageException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            LOG.warn("a verdict on {} could not be explained", judged.problem().slug(), e);
        }
        return known;
    }

    /// Measures time and memory until done or cancelled.
    private Optional<MeasuredComplexity> inBackground(
            JudgedRun judged, Optional<MeasuredComplexity> glance, JudgingListener progress)
            throws IOException, InterruptedException {
        if (!progress.awaitsMeasurements()) {
            Thread.sleep(HEAD_START);
        }
        if (isSettled(glance)) {
            return addMemoryMeasurement(judged, glance, progress);
        }
        var program = new LowPriorityProgram(judged.program(), progress);
        try {
            Optional<MeasuredComplexity> time = measured(judged.with(program)).or(() -> glance);
            return program.isAbandoned() ? glance : addMemoryMeasurement(judged, time, progress);
        } catch (IOException e) {
            if (!program.isAbandoned()) {
                throw e;
            }
            return glance;
        }
    }

    /// Whether there is nothing left to measure: the growth is clear, or a slow submission was
    /// accepted because of it.
    private static boolean isSettled(Optional<MeasuredComplexity> complexity) {
        if (complexity.flatMap(MeasuredComplexity::timesReference).isPresent()) {
            return true;
        }
        return complexity
                .filter(known -> known.measured().isPresent())
                .filter(known -> known.statement()
                        .filter(s -> s.outcome() == ComplexityClaim.Outcome.NOT_CLEAR)
                        .isEmpty())
                .isPresent();
    }

    private Optional<MeasuredComplexity> measured(JudgedRun judged) throws IOException, InterruptedException {
        return meter.measure(
                judged.problem(), judged.submission().statedTime(), judged.program(), judged.cases(), judged.log());
    }

    /// Adds a memory measurement, unless other submissions are queued.
    private Optional<MeasuredComplexity> addMemoryMeasurement(
            JudgedRun judged, Optional<MeasuredComplexity> known, JudgingListener progress)
            throws InterruptedException {
        var program = new LowPriorityProgram(judged.program(), progress);
        if (known.isEmpty() || othersWait.getAsBoolean() || program.isAbandoned()) {
            return known;
        }
        if (judged.problem().driver(judged.submission().language()).callsSolution()) {
            return known; // what the driver builds would count as the solution's
        }
        try {
            Optional<MeasuredMemory> memory = memoryMeter.measure(judged.problem(), program, judged.cases());
            return program.isAbandoned() ? known : known.map(each -> each.withMemory(memory));
        } catch (IOException | BrokenPackageException | RuntimeException e) {
            if (!program.isAbandoned()) {
                LOG.warn(
                        "the memory of {} could not be measured",
                        judged.problem().slug(),
                        e);
            }
            return known;
        }
    }

    private void shrink(JudgedRun judged, CounterexampleFinder.Kind kind)
            throws IOException, InterruptedException, BrokenPackageException {
        VerdictBuilder conclusion = judged.conclusion();
        var suspect = new CounterexampleFinder.Suspect(
                judged.program(), judged.submission().language(), kind);
        CounterexampleFinder.Finding finding = counterexamples.of(judged.problem(), suspect, conclusion.failed());
        finding.smallest().ifPresent(conclusion::addSmallest);
        boolean isExplained = CheckedBuildDiagnosis.add(judged);
        if (finding.passesAlone() && !isExplained) {
            conclusion.addHint(judged.repetition().whyNotAlone(judged.cases(), conclusion));
        }
    }

    /// Whether the measured growth is worse than expected. A test outside the scale families may be slow for a
    /// reason other than its size.
    private static boolean isSlower(MeasuredComplexity complexity) {
        return complexity
                .measured()
                .filter(measured -> measured.compareTo(complexity.expected()) > 0)
                .isPresent();
    }

    /// Describes how a slow submission's time grows, for the failure message.
    static String describeGrowth(Problem problem, MeasuredComplexity complexity, TestCase failed) {
        if (complexity.points().size() < 2) {
            return String.format(Locale.ROOT, "it is too slow for n=%,d", failed.size());
        }
        Point first = complexity.points().getFirst();
        Point last = complexity.points().getLast();
        String range = String.format(Locale.ROOT, " from n=%,d to %,d", first.size(), last.size());
        ComplexityClass expected = complexity.expected();
        // The judge can't tell 2^n from a bound such as n!.
        boolean isLoose = problem.bound()
                .filter(bound -> !bound.hasTime(ComplexityClass.EXPONENTIAL))
                .isPresent();
        Function<ComplexityClass, String> name =
                growth -> isLoose && growth == ComplexityClass.EXPONENTIAL ? "an exponential" : growth.notation();
        return complexity
                .measured()
                .map(measured -> "its running time grows roughly like "
                        + name.apply(measured)
                        + range
                        + (measured == expected
                                ? ", as expected, but each step takes too long"
                                : ", but " + name.apply(expected) + " is expected"))
                .orElseGet(() -> problem.bound()
                        .filter(bound -> !bound.hasTime(expected))
                        .map(bound -> "our solution takes " + bound.describeTime())
                        .orElse(name.apply(expected) + " is expected"));
    }
}
