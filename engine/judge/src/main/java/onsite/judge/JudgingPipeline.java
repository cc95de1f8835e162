package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Evidence;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.judge.check.AnswerChecker;
import onsite.judge.explain.ExtraMemoryMeter;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestCaseCache;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.ResumableRunner;
import onsite.runner.run.RunLog;
import onsite.runner.run.TestRunner;
import onsite.runner.sandbox.BrokenToolchainException;

/// The judging pipeline for one submission: compile, run, check, and decide the verdict.
final class JudgingPipeline {
    /// A program that is too slow for all the small generated tests gets one in this many.
    private static final int FEWER_SHAPES = 8;

    /// The output limit for [JudgingListener#allowsAnyOutput]. Only the start of the output is kept.
    private static final long LIFTED_OUTPUT_BYTES = 1L << 30;

    private final Map<Language, LanguageSupport> languages;
    private final FunctionSubmissionRunner runner;
    private final AnswerChecker checker;
    private final TestCaseCache tests;
    private final CpuLimitCalibrator cpuLimits;
    private final ReferenceSolutionRunner reference;
    private final VerdictExplainer explainer;
    private final TimeoutRecheck timeoutRecheck;
    private final QuadraticTimeCheck quadraticTime;
    private final BannedTechniqueCheck banEnforcer;
    private final FollowUpQuestionFinder followUps;
    private final UnoptimizedJavaRunner quickRuns;
    private final CompilationCache compilations;
    private final Function<Language, String> sandbox;

    JudgingPipeline(
            Map<Language, LanguageSupport> languages,
            FunctionSubmissionRunner runner,
            AnswerChecker checker,
            TestCaseCache tests,
            CpuLimitCalibrator cpuLimits,
            ReferenceSolutionRunner reference,
            VerdictExplainer explainer,
            UnoptimizedJavaRunner quickRuns,
            CompilationCache compilations,
            Function<Language, String> sandbox) {
        this.languages = languages;
        this.runner = runner;
        this.checker = checker;
        this.tests = tests;
        this.cpuLimits = cpuLimits;
        this.reference = reference;
        this.explainer = explainer;
        this.timeoutRecheck = new TimeoutRecheck(cpuLimits, explainer);
        this.quadraticTime = new QuadraticTimeCheck(explainer);
        this.banEnforcer = new BannedTechniqueCheck(reference, new ExtraMemoryMeter(runner));
        this.followUps = new FollowUpQuestionFinder(runner, quickRuns, checker, cpuLimits, explainer, banEnforcer);
        this.quickRuns = quickRuns;
        this.compilations = compilations;
        this.sandbox = sandbox;
    }

    /// A judging request.
    ///
    /// @param slot its slot in the program runner, which the next submission gets once the verdict is known
    /// @param limitIsGiven whether the caller chose the CPU limit; if so, a timeout is final
    /// @param verdictOnly whether to stop at the first failing test and skip explanations
    private record Task(
            ExecutionSlot slot,
            Problem problem,
            Submission submission,
            TestScope scope,
            Duration cpuLimit,
            boolean limitIsGiven,
            boolean verdictOnly,
            boolean allowsAnyOutput,
            JudgingListener progress) {

        /// The same task with another CPU limit, and without progress reports.
        Task again(Duration limit) {
            return new Task(
                    slot, problem, submission, scope, limit, true, verdictOnly, allowsAnyOutput, JudgingListener.NONE);
        }
    }

    Judgement judge(
            ExecutionSlot slot, Problem problem, Submission submission, TestScope scope, JudgingListener progress)
            throws IOException, InterruptedException, BrokenPackageException {
        Duration cpuLimit = cpuLimits.isKnown(problem, submission.language())
                ? cpuLimits.of(problem, submission.language())
                : problem.limits().cpuMin(); // enough for almost every submission
        return judge(new Task(
                slot, problem, submission, scope, cpuLimit, false, false, progress.allowsAnyOutput(), progress));
    }

    /// Judges on all tests, without explanations.
    ///
    /// @param given a CPU limit; empty for the package's own
    Judgement verdict(ExecutionSlot slot, Problem problem, Submission submission, Optional<Duration> given)
            throws IOException, InterruptedException, BrokenPackageException {
        Duration limit = given.isPresent() ? given.get() : cpuLimits.of(problem, submission.language());
        return judge(new Task(
                slot,
                problem,
                submission,
                new TestScope.All(),
                limit,
                given.isPresent(),
                true,
                false,
                JudgingListener.NONE));
    }

    private Judgement judge(Task task) throws IOException, InterruptedException, BrokenPackageException {
        long began = System.nanoTime();
        Submission submission = task.submission();
        LanguageSupport support = languages.get(submission.language());
        if (support == null) {
            throw new IOException(submission.language().label() + " is not a language for coding problems");
        }
        if (!support.toolchain().isPresent()) {
            throw new BrokenToolchainException("Onsite can't run "
                    + submission.language().label() + ": " + support.toolchain().advice());
        }
        List<TestCase> cases = cases(task.problem(), submission.language(), task.scope());
        task.progress().compiling();
        long compileBegan = System.nanoTime();
        try (CompilationCache.Shared shared = task.verdictOnly()
                ? CompilationCache.unshared(support, task.problem(), submission)
                : compilations.of(task.progress().owner(), support, task.problem(), submission)) {
            Compilation<Program> compilation = shared.compile();
            var compiled = Duration.ofNanos(System.nanoTime() - compileBegan);
            return conclude(task, compilation, cases, compiled, began);
        }
    }

    private Judgement conclude(
            Task task, Compilation<Program> compilation, List<TestCase> cases, Duration compiled, long began)
            throws IOException, InterruptedException, BrokenPackageException {
        Submission submission = task.submission();
        return switch (compilation) {
            case Compilation.Rejected(List<CompilerMessage> messages) -> {
                var timings =
                        new Judgement.Timings(compiled, Duration.ZERO, Duration.ofNanos(System.nanoTime() - began));
                Judgement rejected = Judgement.compileError(
                        submission, messages, cases.size(), timings, sandbox.apply(submission.language()));
                yield task.problem().testsBy().map(rejected::withEvidence).orElse(rejected);
            }
            case Compilation.Done(Program program) -> run(task, program, cases, compiled, began);
        };
    }

    private List<TestCase> cases(Problem problem, Language language, TestScope scope)
            throws IOException, InterruptedException, BrokenPackageException {
        return switch (scope) {
            case TestScope.All all -> tests.forVerdict(problem, language);
            case TestScope.Samples samples -> TestCase.examples(problem);
            case TestScope.Custom(List<String> inputs) -> {
                List<String> answers = reference.answer(problem, inputs);
                var cases = new ArrayList<TestCase>();
                for (int i = 0; i < inputs.size(); i++) {
                    cases.add(new TestCase(
                            TestCase.Kind.CUSTOM, "your input " + (i + 1), 0, inputs.get(i), answers.get(i)));
                }
                yield cases;
            }
        };
    }

    private Judgement run(Task task, Program program, List<TestCase> given, Duration compiled, long began)
            throws IOException, InterruptedException, BrokenPackageException {
        try (var process = new ResumableRunner(runner)) {
            return run(task, program, process, given, compiled, began);
        }
    }

    /// @param process runs the tests, and then waits for the follow-up tests
    private Judgement run(
            Task task, Program program, ResumableRunner process, List<TestCase> given, Duration compiled, long began)
            throws IOException, InterruptedException, BrokenPackageException {
        Submission submission = task.submission();
        boolean all = task.scope() instanceof TestScope.All && !task.problem().hasOnlyExamples();
        boolean hasFollowUps = all && tests.mayHaveFollowUps(task.problem());
        VerdictExplainer.JudgedRun judged = firstRun(task, program, given, hasFollowUps ? process : runner);
        if (judged.conclusion().verdict() != Verdict.ACCEPTED) {
            process.close();
        }
        List<TestCase> cases = judged.cases();
        if (!task.limitIsGiven() && isTooSlow(judged)) {
            task.progress().remeasuring();
            Duration measured = cpuLimits.of(task.problem(), submission.language());
            if (measured.compareTo(task.cpuLimit()) > 0) { // it wasn't measured before
                judged = judged(task.again(measured), program, cases, runner);
            }
        }
        Optional<MeasuredComplexity> complexity = Optional.empty();
        if (all && !task.limitIsGiven()) {
            TimeoutRecheck.Seen seen =
                    timeoutRecheck.at(judged, limit -> judged(task.again(limit), program, cases, runner));
            judged = seen.judged();
            ComplexityClass allowed = task.problem().complexity().acceptedTime();
            complexity = seen.growth().isPresent() ? seen.growth() : quadraticTime.reject(judged, allowed);
        }
        QuadraticTimeCheck.hintAtShift(judged);
        banEnforcer.enforce(judged);
        VerdictBuilder conclusion = judged.conclusion();
        Optional<Compilation<Program>> asWritten = program.asWritten();
        if (conclusion.verdict() != Verdict.ACCEPTED && asWritten.isPresent()) {
            return conclude(task, asWritten.get(), given, compiled, began);
        }
        FollowUpQuestionFinder.Asked asked = FollowUpQuestionFinder.Asked.nothing(judged);
        if (all && conclusion.verdict() == Verdict.ACCEPTED) {
            asked = askFollowUps(task, judged, process, asWritten);
        }
        process.close();
        RunLog log = asked.passed().log();
        var timings = new Judgement.Timings(compiled, log.elapsed(), Duration.ofNanos(System.nanoTime() - began));
        if (all) {
            return explained(task, asked, complexity, timings);
        }
        if (conclusion.verdict() == Verdict.WRONG_ANSWER && !conclusion.failed().isEmpty() && cases.size() > 1) {
            aloneToo(task.problem(), cases, conclusion, judged.repetition());
        }
        if (conclusion.verdict() == Verdict.RUN_TIME_ERROR) {
            CheckedBuildDiagnosis.add(judged);
        }
        return judgement(judged, complexity, Optional.empty(), timings);
    }

    /// Tells the listener that the code is accepted, and then runs the follow-up tests. They need a slot, because
    /// they're timed, but other people's verdicts go first.
    ///
    /// @param asWritten the code without any repairs, if it got some
    private FollowUpQuestionFinder.Asked askFollowUps(
            Task task,
            VerdictExplainer.JudgedRun accepted,
            ResumableRunner process,
            Optional<Compilation<Program>> asWritten)
            throws IOException, InterruptedException, BrokenPackageException {
        if (isShownEarly(task, accepted)) {
            task.progress().accepted(accepted.cases().size());
            task.slot().yieldToVerdicts();
        }
        List<TestCase> beyond = tests.of(task.problem(), task.submission().language()).stream()
                .filter(test -> !test.countsForVerdict())
                .toList();
        FollowUpQuestionFinder.Asked asked = followUps.ask(accepted, process, beyond, task.cpuLimit());
        if (asked.broken().isPresent() && asWritten.orElse(null) instanceof Compilation.Done(Program original)) {
            return followUps.ask(continuedBy(original, accepted), process, beyond, task.cpuLimit());
        }
        return asked;
    }

    /// An early verdict isn't stored, so a restart judges the code again. Close to the time limit, that could end
    /// differently.
    private boolean isShownEarly(Task task, VerdictExplainer.JudgedRun accepted)
            throws IOException, InterruptedException, BrokenPackageException {
        Problem problem = task.problem();
        boolean hasMoreToCheck = !problem.limits().followUpBans().isEmpty() || tests.mayHaveFollowUps(problem);
        long microsMax = task.cpuLimit().dividedBy(2).toNanos() / 1_000;
        return hasMoreToCheck
                && problem.levels().isEmpty()
                && accepted.log().outcomes().stream().allMatch(outcome -> outcome.cpuMicros() < microsMax)
                && !FollowUpQuestionFinder.mayReject(accepted);
    }

    /// The same results, with another program for any further runs.
    private VerdictExplainer.JudgedRun continuedBy(Program program, VerdictExplainer.JudgedRun judged) {
        FlakinessCheck before = judged.repetition();
        var repetition = new FlakinessCheck(runner, program, before.language(), before.limits(), before.cpuPerTest());
        return new VerdictExplainer.JudgedRun(
                judged.problem(),
                judged.submission(),
                program,
                judged.cases(),
                judged.log(),
                judged.conclusion(),
                repetition);
    }

    /// Runs the tests, and retries with fewer small ones if the whole run times out. Some correct solutions have a
    /// large fixed cost per call, such as scanning a table of all possible values.
    private VerdictExplainer.JudgedRun firstRun(Task task, Program program, List<TestCase> cases, TestRunner fresh)
            throws IOException, InterruptedException, BrokenPackageException {
        task.progress().running(cases.size());
        VerdictExplainer.JudgedRun judged = judged(task, program, cases, fresh);
        if (!judged.log().wasBusyTooLong() || judged.conclusion().verdict() != Verdict.TIME_LIMIT_EXCEEDED) {
            return judged;
        }
        List<TestCase> fewer = IntStream.range(0, cases.size())
                .filter(i -> cases.get(i).kind() != TestCase.Kind.SHAPE
                        || cases.get(i).isSized()
                        || i % FEWER_SHAPES == 0)
                .mapToObj(cases::get)
                .toList();
        if (fewer.size() == cases.size()) {
            return judged;
        }
        task.progress().running(fewer.size());
        return judged(task, program, fewer, fresh);
    }

    /// Announces the verdict, then explains it and its follow-up.
    ///
    /// @param measured the complexity, if the verdict required measuring it
    private Judgement explained(
            Task task,
            FollowUpQuestionFinder.Asked asked,
            Optional<MeasuredComplexity> measured,
            Judgement.Timings timings)
            throws InterruptedException {
        VerdictExplainer.JudgedRun judged = asked.passed();
        // If larger inputs time out, the standard tests' sizes say little about the growth.
        VerdictExplainer.JudgedRun timed = asked.slow().orElse(judged);
        Optional<MeasuredComplexity> complexity =
                asked.growth().or(() -> measured).or(() -> explainer.quickEstimate(timed));
        boolean measures = explainer.hasMoreToSay(timed.conclusion(), complexity, task.progress());
        Optional<VerdictExplainer.JudgedRun> wrong = Optional.empty();
        if (asked.slow().isEmpty()) {
            wrong = asked.broken()
                    .filter(run -> explainer.hasMoreToSay(run.conclusion(), Optional.empty(), task.progress()));
        }
        if (!task.verdictOnly() && (measures || wrong.isPresent())) {
            task.slot().explain(judgement(judged, complexity, followUps.first(asked, complexity), timings));
            if (wrong.isPresent()) {
                var _ = explainer.explain(wrong.get(), Optional.empty(), task.progress());
            }
            if (measures) {
                complexity = explainer.explain(timed, complexity, task.progress());
            }
        }
        return judgement(judged, complexity, followUps.first(asked, complexity), timings);
    }

    private static boolean isTooSlow(VerdictExplainer.JudgedRun judged) {
        return judged.conclusion().verdict() == Verdict.TIME_LIMIT_EXCEEDED
                && judged.log().ending() != RunLog.Ending.WALL;
    }

    /// Runs the tests and reaches a verdict.
    private VerdictExplainer.JudgedRun judged(Task task, Program program, List<TestCase> cases, TestRunner fresh)
            throws IOException, InterruptedException, BrokenPackageException {
        Problem problem = task.problem();
        Language language = task.submission().language();
        Limits limits = limitsOf(task);
        Duration killedAt = killedAt(task.cpuLimit());
        var run = new UnoptimizedJavaRunner.Run(problem, task.submission(), program, limits, killedAt, cases);
        Optional<RunLog> quick =
                task.limitIsGiven() ? Optional.empty() : quickRuns.withoutOptimizer(fresh, run, listener(task, cases));
        RunLog log = quick.isPresent()
                ? quick.get()
                : fresh.run(
                        program,
                        limits,
                        killedAt,
                        cases.stream().map(TestCase::input).toList(),
                        listener(task, cases));
        if (log.ending() == RunLog.Ending.WALL && task.progress().stopsAtFirstFailure()) {
            // Checking answers during the run may have used up its time.
            return judged(task.again(task.cpuLimit()), program, cases, fresh);
        }
        VerdictBuilder conclusion = conclusion(task);
        conclusion.take(cases, log);
        var repetition = new FlakinessCheck(runner, program, language, limits, killedAt);
        return new VerdictExplainer.JudgedRun(problem, task.submission(), program, cases, log, conclusion, repetition);
    }

    private FunctionSubmissionRunner.Listener listener(Task task, List<TestCase> cases) {
        VerdictBuilder conclusion = conclusion(task);
        var mayStop = new AtomicBoolean(task.verdictOnly() || task.progress().stopsAtFirstFailure());
        return (test, outcome) -> {
            task.progress().tested(test + 1, cases.size());
            if (!mayStop.get()) {
                return true;
            }
            Verdict verdict = conclusion.preview(cases.get(test), outcome);
            if (verdict == Verdict.TIME_LIMIT_EXCEEDED && !task.verdictOnly()) {
                mayStop.set(false); // the recheck of a timeout depends on the later tests
                return true;
            }
            return verdict == Verdict.ACCEPTED;
        };
    }

    private VerdictBuilder conclusion(Task task) {
        return new VerdictBuilder(task.problem(), task.submission().language(), checker, task.cpuLimit());
    }

    private Judgement judgement(
            VerdictExplainer.JudgedRun judged,
            Optional<MeasuredComplexity> complexity,
            Optional<Judgement.FollowUp> followUp,
            Judgement.Timings timings) {
        VerdictBuilder conclusion = judged.conclusion();
        ComplexityClass ours = judged.problem().complexity().time(); // the usual one only decides the verdict
        return new Judgement(
                conclusion.verdict(),
                judged.submission().exercise(),
                judged.submission().language(),
                conclusion.passed(),
                judged.cases().size(),
                conclusion.failure().map(DriverCode.of(judged.problem(), judged.submission())::withoutDriverLines),
                conclusion.results(),
                conclusion.diagnostics(),
                complexity.map(found -> explainer.settled(judged, found.withExpected(ours))),
                timings,
                judged.log().memoryBytesMax(),
                sandbox.apply(judged.submission().language()),
                followUp,
                judged.problem().testsBy().map(Evidence.class::cast),
                Optional.empty(),
                Optional.empty());
    }

    /// Raises the wall time limit to at least three times the CPU limit per test.
    private static Limits limitsOf(Task task) {
        Duration all = task.cpuLimit().multipliedBy(3);
        Limits usual = task.problem().limits();
        Limits limits = task.allowsAnyOutput() ? usual.withOutput(LIFTED_OUTPUT_BYTES) : usual;
        return limits.wall().compareTo(all) < 0 ? limits.withWall(all) : limits;
    }

    /// The CPU time at which the process is killed. It's well past the limit, because the watchdog also counts the
    /// runtime's own threads. A test between the two is classified afterward.
    private static Duration killedAt(Duration cpuLimit) {
        return cpuLimit.multipliedBy(3).dividedBy(2).plusMillis(500);
    }

    /// Reruns the failing test alone, and adds a hint if it passes, because then its input doesn't explain the
    /// failure.
    private void aloneToo(Problem problem, List<TestCase> cases, VerdictBuilder conclusion, FlakinessCheck repetition)
            throws IOException, InterruptedException, BrokenPackageException {
        TestCase failed = conclusion.failed().getFirst();
        RunLog alone = repetition.run(List.of(failed));
        boolean right = alone.outcomes().size() == 1
                && alone.outcomes().getFirst() instanceof RunLog.Answered answered
                && checker.mismatch(problem, failed.input(), failed.expected(), answered.json())
                        .isEmpty();
        if (right) {
            conclusion.addHint(repetition.whyNotAlone(cases, conclusion));
        }
    }
}
