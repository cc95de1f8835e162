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
import onsite.exercise.Judgement;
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
import onsite.judge.explain.MeasuringProcess;
import onsite.judge.explain.MemoryMeter;
import onsite.judge.explain.TimeComplexityMeter;
import onsite.judge.explain.TimedOutComplexityMeter;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds explanations to a verdict: the smallest counterexample of a failure, or the measured complexity of accepted or
/// slow code. Never changes the verdict, even if explaining fails.
///
/// @param othersWait whether other submissions are queued; they take priority over measurements that aren't scored
record VerdictExplainer(
        CounterexampleFinder counterexamples,
        TimeComplexityMeter meter,
        TimedOutComplexityMeter slowMeter,
        MemoryMeter memoryMeter,
        FunctionSubmissionRunner runner,
        BooleanSupplier othersWait,
        RecentExplanations<MeasuredComplexity> complexities,
        RecentExplanations<Judgement.Counterexample> smallestInputs) {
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
                shrink(judged, kind.get(), progress);
            } else if (conclusion.verdict() == Verdict.ACCEPTED) {
                Optional<MeasuredComplexity> earlier = complexities.find(judged, progress);
                known = earlier.isPresent() ? earlier : inBackground(judged, glance, progress);
                known.filter(VerdictExplainer::isFinished)
                        .ifPresent(found -> complexities.keep(judged, progress, found));
            } else if (judged.log().ending() == RunLog.Ending.WALL) {
                known = unmeasurable(judged); // it waits, which no size explains
            } else {
                TestCase failed = conclusion.failed().getFirst();
                Optional<MeasuredComplexity> slow = glance.isPresent() ? glance : growthOfSlow(judged, failed);
                slow.filter(each -> failed.isSized() || isSlower(each))
                        .ifPresent(each -> conclusion.addHint(describeGrowth(judged.problem(), each, failed)));
                known = slow.isPresent() ? measured(judged, slow, false, progress) : unmeasurable(judged);
            }
        } catch (IOException | BrokenPackageException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            LOG.warn("a verdict on {} could not be explained", judged.problem().slug(), e);
        }
        return known;
    }

    /// Only what's as expected is reused. Anything else deserves another measurement, since noise may have caused it.
    private static boolean isFinished(MeasuredComplexity complexity) {
        return isSettled(Optional.of(complexity))
                && complexity.isAsExpected()
                && complexity.timesReference().isEmpty()
                && complexity.memory().isPresent()
                && complexity.statement().stream()
                        .allMatch(claim -> claim.outcome() == ComplexityClaim.Outcome.CONFIRMED);
    }

    /// Measures time and memory until done or cancelled.
    private Optional<MeasuredComplexity> inBackground(
            JudgedRun judged, Optional<MeasuredComplexity> glance, JudgingListener progress)
            throws IOException, InterruptedException {
        if (!progress.awaitsMeasurements()) {
            Thread.sleep(HEAD_START);
        }
        return measured(judged, glance, !isSettled(glance), progress);
    }

    /// Adds memory to what's known, and then perhaps more timings. Returns it unchanged if nobody wants them anymore.
    private Optional<MeasuredComplexity> measured(
            JudgedRun judged, Optional<MeasuredComplexity> known, boolean needsTimings, JudgingListener progress)
            throws IOException, InterruptedException {
        Problem problem = judged.problem();
        var program = new LowPriorityProgram(judged.program(), progress);
        try (var process = new MeasuringProcess(runner, program, problem.limits())) {
            Optional<MeasuredMemory> memory = memory(judged, process, progress);
            Optional<MeasuredComplexity> time = needsTimings
                    ? meter.measure(problem, judged.submission().statedTime(), process, judged.cases(), judged.log())
                    : Optional.empty();
            return program.isAbandoned() ? known : time.or(() -> known).map(each -> each.withMemory(memory));
        } catch (IOException e) {
            if (!program.isAbandoned()) {
                throw e;
            }
            return known;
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

    /// Empty if other submissions are queued, unless this one is scored.
    private Optional<MeasuredMemory> memory(JudgedRun judged, MeasuringProcess process, JudgingListener progress)
            throws InterruptedException {
        if (othersWait.getAsBoolean() && !progress.isScored()) {
            return Optional.empty();
        }
        if (judged.problem().driver(judged.submission().language()).callsSolution()) {
            return Optional.empty(); // what the driver builds would count as the solution's
        }
        try {
            return memoryMeter.measure(judged.problem(), process, judged.cases());
        } catch (IOException | BrokenPackageException | RuntimeException e) {
            if (!progress.abandoned().isDone()) {
                LOG.warn(
                        "the memory of {} could not be measured",
                        judged.problem().slug(),
                        e);
            }
            return Optional.empty();
        }
    }

    private void shrink(JudgedRun judged, CounterexampleFinder.Kind kind, JudgingListener progress)
            throws IOException, InterruptedException, BrokenPackageException {
        VerdictBuilder conclusion = judged.conclusion();
        var suspect = new CounterexampleFinder.Suspect(
                judged.program(), judged.submission().language(), kind);
        Optional<Judgement.Counterexample> earlier = smallestInputs.find(judged, progress);
        boolean isHurried = othersWait.getAsBoolean();
        CounterexampleFinder.Finding finding = earlier.isPresent()
                ? new CounterexampleFinder.Finding(false, earlier)
                : counterexamples.of(judged.problem(), suspect, conclusion.failed());
        if (!isHurried && !othersWait.getAsBoolean()) {
            finding.smallest().ifPresent(found -> smallestInputs.keep(judged, progress, found));
        }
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
                        .orElse("its running time should grow like " + name.apply(expected)));
    }
}
