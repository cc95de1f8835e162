package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Bound;
import onsite.exercise.Complexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Verdict;
import onsite.judge.VerdictExplainer.JudgedRun;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCase;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.ResumableRunner;
import onsite.runner.run.RunLog;

/// Finds the follow-up that an interviewer would ask about accepted code: an input beyond the problem's standard
/// version that breaks it, or else a ban that it violates, or else a better time complexity.
///
/// Follow-up tests run once the verdict is known, so failing one can't change it. They continue in the verdict's
/// process. That counts only if the code passes them all easily; otherwise they run in a fresh one, until the first
/// failure.
record FollowUpQuestionFinder(
        FunctionSubmissionRunner runner,
        UnoptimizedJavaRunner quickRuns,
        AnswerChecker checker,
        CpuLimitCalibrator cpuLimits,
        VerdictExplainer explainer,
        BannedTechniqueCheck banEnforcer) {
    /// For the runtime's own threads, on top of the CPU limit.
    private static final Duration GRACE = Duration.ofMillis(250);

    /// Divides the CPU limit. A shorter time is too noisy to extrapolate.
    private static final int LIMIT_PART = 5;

    /// Divides the CPU limit. Beyond that, a warm process might pass where a fresh one wouldn't.
    private static final int RESUMED_LIMIT_PART = 3;

    /// How far an extrapolated time has to exceed the limit.
    private static final double MARGIN = 2;

    /// How much caches and garbage collection usually add from one size to the next.
    private static final double SLOWDOWN_MAX = 1.4;

    /// A test that takes this many times as long as any other isn't just slower by a constant factor.
    private static final int CONSTANT_FACTOR_MAX = 20;

    /// A copy of a smaller input is too small to measure, so only the follow-up tests show whether code works in place.
    private static final int WEIGHABLE_SIZE_MIN = 2_000;

    private static final String PRINTS = "Can you print less, so that the largest tests can finish?";

    /// @param passed the run of the standard tests, plus the follow-up tests if the code passed all of them
    /// @param broken the run of the follow-up tests, if one failed
    /// @param growth on the follow-up tests, if that had to be measured
    record Asked(
            JudgedRun passed, Optional<JudgedRun> broken, Optional<MeasuredComplexity> growth, Optional<FollowUp> ban) {
        static Asked nothing(JudgedRun judged) {
            return new Asked(judged, Optional.empty(), Optional.empty(), Optional.empty());
        }

        /// The run of the follow-up tests, if one took too long.
        Optional<JudgedRun> slow() {
            return broken.filter(run -> run.conclusion().verdict() == Verdict.TIME_LIMIT_EXCEEDED);
        }
    }

    /// @param known an accepted run on the standard tests
    /// @param process may still have that run's process
    /// @param tests the follow-up tests
    Asked ask(JudgedRun known, ResumableRunner process, List<TestCase> tests, Duration cpuLimit)
            throws IOException, InterruptedException, BrokenPackageException {
        if (tests.isEmpty()) {
            return new Asked(known, Optional.empty(), Optional.empty(), banEnforcer.followUp(known));
        }
        List<TestCase> smallFirst = tests.stream()
                .sorted(Comparator.comparing((TestCase test) -> test.kind() == TestCase.Kind.EXTREME)
                        .thenComparing(TestCase::isSized))
                .toList();
        Optional<JudgedRun> resumed = resume(known, process, smallFirst, cpuLimit);
        Tried tried = resumed.isPresent() ? checkGrowth(resumed.get()) : tryOn(known, smallFirst, cpuLimit);
        if (tried.verdict() != Verdict.ACCEPTED) {
            if (mayReject(known) && breaksBan(known, tried.run())) {
                return Asked.nothing(known);
            }
            Tried worst = hiddenSlowness(known, tried, cpuLimit).orElse(tried);
            return new Asked(known, Optional.of(worst.run()), worst.growth(), Optional.empty());
        }
        JudgedRun all = known.followedBy(tried.run());
        if (mayReject(known)) {
            banEnforcer.enforce(all);
        }
        return all.conclusion().verdict() == Verdict.ACCEPTED
                ? new Asked(all, Optional.empty(), Optional.empty(), banEnforcer.followUp(all))
                : Asked.nothing(all);
    }

    /// Whether the verdict has to wait for the follow-up tests, because only they can show banned extra memory.
    static boolean mayReject(JudgedRun known) {
        return known.cases().stream().allMatch(test -> test.size() < WEIGHABLE_SIZE_MIN)
                && BannedTechniqueCheck.mayUseBannedMemory(known);
    }

    /// Weighs the code on the sizes below the one that failed. Otherwise a slow copy would be accepted, and a fast one
    /// rejected.
    private boolean breaksBan(JudgedRun known, JudgedRun broken)
            throws IOException, InterruptedException, BrokenPackageException {
        TestCase failed = failed(broken);
        Stream<TestCase> smaller =
                broken.cases().stream().filter(test -> !failed.isSized() || test.size() < failed.size());
        banEnforcer.enforce(
                known, Stream.concat(known.cases().stream(), smaller).toList());
        return known.conclusion().verdict() != Verdict.ACCEPTED;
    }

    /// @param growth if that had to be measured
    private record Tried(JudgedRun run, Optional<MeasuredComplexity> growth) {
        Verdict verdict() {
            return run.conclusion().verdict();
        }
    }

    private Tried tryOn(JudgedRun known, List<TestCase> tests, Duration cpuLimit)
            throws IOException, InterruptedException, BrokenPackageException {
        JudgedRun run = run(known, tests, cpuLimit);
        if (run.conclusion().verdict() == Verdict.TIME_LIMIT_EXCEEDED) {
            Duration measured = cpuLimits.of(known.problem(), known.submission().language());
            if (measured.compareTo(cpuLimit) > 0) { // it wasn't measured before
                run = run(known, tests, measured);
            }
        }
        return checkGrowth(run);
    }

    private Tried checkGrowth(JudgedRun run) throws IOException, InterruptedException, BrokenPackageException {
        ComplexityClass ours = run.problem().complexity().time();
        return new Tried(run, new QuadraticTimeCheck(explainer).reject(run, ours));
    }

    /// Empty unless the verdict's process passes every test with time to spare.
    private Optional<JudgedRun> resume(
            JudgedRun known, ResumableRunner process, List<TestCase> tests, Duration cpuLimit)
            throws IOException, InterruptedException, BrokenPackageException {
        Problem problem = known.problem();
        Duration easily = cpuLimit.dividedBy(RESUMED_LIMIT_PART);
        long microsMax = easily.toNanos() / 1_000;
        var conclusion = new VerdictBuilder(problem, known.submission().language(), checker, cpuLimit);
        Optional<RunLog> log = process.resume(
                known.log(),
                easily.plus(GRACE),
                tests.stream().map(TestCase::input).toList(),
                (i, outcome) -> outcome.cpuMicros() < microsMax && !conclusion.isFailure(tests.get(i), outcome));
        if (log.isEmpty() || log.get().ending() != RunLog.Ending.COMPLETE) {
            return Optional.empty();
        }

        conclusion.take(tests, log.get());
        List<RunLog.Outcome> outcomes = log.get().outcomes();
        boolean isInDoubt = conclusion.verdict() != Verdict.ACCEPTED
                || outcomes.getLast().cpuMicros() >= microsMax
                || IntStream.range(0, tests.size())
                        .anyMatch(i -> isHopeless(problem, tests, i, outcomes.get(i), cpuLimit));
        if (isInDoubt) {
            return Optional.empty();
        }
        return Optional.of(new JudgedRun(
                problem, known.submission(), known.program(), tests, log.get(), conclusion, known.repetition()));
    }

    /// Runs the large tests that a small failure kept from running. Otherwise, brute force that also forgets the empty
    /// list would score better than brute force that handles it.
    private Optional<Tried> hiddenSlowness(JudgedRun known, Tried first, Duration cpuLimit)
            throws IOException, InterruptedException, BrokenPackageException {
        TestCase failed = failed(first.run());
        List<TestCase> large = first.run().cases().stream()
                .filter(test -> test.isSized() && !test.followUp().equals(failed.followUp()))
                .toList();
        boolean mayBeSlow = known.problem().complexity().usual().isPresent();
        if (first.verdict() == Verdict.TIME_LIMIT_EXCEEDED || mayBeSlow || large.isEmpty()) {
            return Optional.empty();
        }
        Tried second = tryOn(known, large, cpuLimit);
        return second.verdict() == Verdict.TIME_LIMIT_EXCEEDED ? Optional.of(second) : Optional.empty();
    }

    private JudgedRun run(JudgedRun known, List<TestCase> tests, Duration cpuLimit)
            throws IOException, InterruptedException, BrokenPackageException {
        Problem problem = known.problem();
        var conclusion = new VerdictBuilder(problem, known.submission().language(), checker, cpuLimit);
        FunctionSubmissionRunner.Listener listener = (i, outcome) ->
                !conclusion.isFailure(tests.get(i), outcome) && !isHopeless(problem, tests, i, outcome, cpuLimit);
        var run = new UnoptimizedJavaRunner.Run(
                problem, known.submission(), known.program(), known.repetition().limits(), cpuLimit.plus(GRACE), tests);
        Optional<RunLog> quick = quickRuns.withoutOptimizer(runner, run, listener);
        RunLog log = quick.isPresent()
                ? quick.get()
                : runner.run(
                        run.program(),
                        run.limits(),
                        run.killedAt(),
                        tests.stream().map(TestCase::input).toList(),
                        listener);
        conclusion.take(tests, log);
        List<RunLog.Outcome> outcomes = log.outcomes();
        for (int i = 0; i < outcomes.size() && conclusion.verdict() == Verdict.ACCEPTED; i++) {
            if (isHopeless(problem, tests, i, outcomes.get(i), cpuLimit)) {
                conclusion.tooSlow(i, tests.get(i), "at that rate, larger inputs take too long");
                conclusion.failed().add(tests.get(i)); // its growth is still to be explained
            }
        }
        return new JudgedRun(problem, known.submission(), known.program(), tests, log, conclusion, known.repetition());
    }

    /// Whether the family's largest test would time out even if the time grew only as expected from here on. If so,
    /// the run can stop early.
    private static boolean isHopeless(
            Problem problem, List<TestCase> tests, int i, RunLog.Outcome outcome, Duration limit) {
        TestCase test = tests.get(i);
        long limitMicros = limit.toNanos() / 1_000;
        if (!test.isSized() || outcome.cpuMicros() < limitMicros / LIMIT_PART) {
            return false;
        }
        int largest = tests.stream()
                .filter(other -> other.family().equals(test.family()))
                .mapToInt(TestCase::size)
                .max()
                .orElseThrow();
        return outcome.cpuMicros() * factor(problem, test.size(), largest) > MARGIN * limitMicros;
    }

    /// The reference solution's expected slowdown from one size to the other.
    private static double factor(Problem problem, int from, int to) {
        ComplexityClass time = problem.complexity().time();
        return Math.exp(time.logOfSteps(to) - time.logOfSteps(from));
    }

    /// @param complexity as far as it has been measured
    Optional<FollowUp> first(Asked asked, Optional<MeasuredComplexity> complexity) {
        Problem problem = asked.passed().problem();
        boolean hasUsual = problem.complexity().usual().isPresent();
        if (asked.broken().isPresent()) {
            JudgedRun run = asked.broken().get();
            if (run.conclusion().verdict() == Verdict.OUTPUT_LIMIT_EXCEEDED
                    && run.log().ending() == RunLog.Ending.OUTPUT) {
                // The test's own question may say that the code is too slow.
                return Optional.of(new FollowUp(PRINTS, false, run.conclusion().failure()));
            }
            boolean slow = asked.slow().isPresent();
            TestCase test = failed(run);
            String question = slow && hasUsual && !growsAsItShould(run, test) ? faster(problem) : test.followUp();
            boolean bruteForce =
                    slow && (isBruteForce(run, test, complexity) || (!hasUsual && isWorstCase(test, asked)));
            return Optional.of(new FollowUp(question, slow, run.conclusion().failure(), bruteForce));
        }
        if (asked.ban().isPresent()) {
            return asked.ban();
        }
        return hasUsual && isSlowerThanOurs(asked.passed(), complexity)
                ? Optional.of(new FollowUp(faster(problem), true, Optional.empty()))
                : Optional.empty();
    }

    /// Whether code that timed out has a worse complexity than the usual solution, not just a larger constant factor.
    private static boolean isBruteForce(JudgedRun run, TestCase slow, Optional<MeasuredComplexity> complexity) {
        Complexity expected = run.problem().complexity();
        Optional<ComplexityClass> measured = complexity
                .flatMap(MeasuredComplexity::measured)
                .filter(growth -> growth.compareTo(expected.time()) >= 0); // a better one can't explain a timeout
        if (measured.isPresent()) {
            return measured.get().compareTo(expected.acceptedTime()) > 0;
        }
        // Logarithmic code is far from the limit at every size, so noise between two sizes mustn't excuse a timeout.
        boolean isLogarithmic = expected.time() == ComplexityClass.LOGARITHMIC;
        return expected.usual().isEmpty() && (isLogarithmic || !growsAsItShould(run, slow));
    }

    /// Whether the code timed out on one special input, and was far from that on all others. The growth on those says
    /// nothing about it.
    private static boolean isWorstCase(TestCase slow, Asked asked) {
        JudgedRun run = asked.broken().orElseThrow();
        long quickMicros = run.problem().limits().cpuMin().toNanos() / 1_000 / CONSTANT_FACTOR_MAX;
        Stream<RunLog.Outcome> before =
                run.log().outcomes().stream().limit(run.cases().indexOf(slow));
        return !slow.isSized()
                && Stream.concat(asked.passed().log().outcomes().stream(), before)
                        .allMatch(outcome -> outcome.cpuMicros() < quickMicros);
    }

    /// The test that failed, or the first one if the code failed while loading.
    private static TestCase failed(JudgedRun run) {
        String name = run.conclusion().failure().orElseThrow().test();
        return run.cases().stream()
                .filter(test -> test.name().equals(name))
                .findFirst()
                .orElse(run.cases().getFirst());
    }

    /// Whether the two largest completed sizes show that the code is slow only by a constant factor.
    private static boolean growsAsItShould(JudgedRun run, TestCase slow) {
        List<RunLog.Outcome> outcomes = run.log().outcomes();
        int last = Math.min(run.cases().indexOf(slow), outcomes.size() - 1);
        if (last < 1 || !run.cases().get(last - 1).family().equals(slow.family())) {
            return false;
        }
        double factor = factor(
                run.problem(),
                run.cases().get(last - 1).size(),
                run.cases().get(last).size());
        return outcomes.get(last).cpuMicros()
                < SLOWDOWN_MAX * factor * outcomes.get(last - 1).cpuMicros();
    }

    /// Whether the code's complexity is worse than the reference's. If the timings are inconclusive, the source may
    /// show it by sorting its input.
    private boolean isSlowerThanOurs(JudgedRun judged, Optional<MeasuredComplexity> complexity) {
        ComplexityClass ours = judged.problem().complexity().time();
        ComplexityClass measured =
                complexity.flatMap(MeasuredComplexity::measured).orElse(ours);
        var assumed = new MeasuredComplexity(ours, Optional.of(measured), 0, List.of());
        return judged.conclusion().verdict() == Verdict.ACCEPTED
                && !explainer.settled(judged, assumed).isAsExpected();
    }

    private static String faster(Problem problem) {
        Optional<Bound> bound =
                problem.bound().filter(it -> !it.hasTime(problem.complexity().time()));
        if (bound.isPresent()) {
            return "Can you do it in " + bound.get().describeTime() + "?";
        }
        String calls = problem.signature() instanceof Signature.ClassOf ? " over all calls" : "";
        boolean hasOtherN = problem.signature() instanceof Signature.Function function
                && function.method().parameters().size() > 1
                && function.method().parameters().stream()
                        .anyMatch(each -> each.name().equals("n"));
        String size = problem.complexity().sizeMeans();
        String meaning = hasOtherN && !size.isEmpty() ? " for n " + size : "";
        return "Can you do it in O(" + problem.complexity().time().notation() + ")" + calls + meaning + "?";
    }
}
