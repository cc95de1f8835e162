package onsite.judge;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.judge.check.AnswerChecker;
import onsite.judge.explain.CounterexampleFinder;
import onsite.judge.explain.MemoryMeter;
import onsite.judge.explain.ReducedSizeInputs;
import onsite.judge.explain.TimeComplexityMeter;
import onsite.judge.explain.TimedOutComplexityMeter;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCaseCache;
import onsite.judge.tests.TestSuitePool;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.language.Compilation;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Program;
import onsite.runner.language.Toolchain;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import onsite.runner.sandbox.HostFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Judges submissions for coding problems, and validates inputs. Thread-safe.
public final class Judge implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Judge.class);

    /// CPU time to measure how the running time grows.
    private static final Duration MEASURING = Duration.ofMillis(300);
    private static final Duration MEASURING_SLOW = Duration.ofMillis(1_500);

    /// The idle timeout of a test generator or a spare compiler. Saving a draft counts as using its problem.
    private static final Duration UNUSED_MAX = Duration.ofSeconds(40);

    private final ProgramRunner programRunner;
    private final String sandbox;
    private final FunctionSubmissionRunner runner;
    private final TestSuitePool suites;
    private final ReferenceSolutionRunner reference;
    private final JudgingPipeline pipeline;
    private final ProblemWarmup warmup;
    private final Components components;
    private final PastedProblemCheck pastedCheck;
    private final Map<Language, LanguageSupport> languages = new EnumMap<>(Language.class);
    private final CompilationCache compilations = new CompilationCache();

    /// By owner, the newest saved draft that hasn't been compiled yet.
    private final Map<String, Runnable> drafts = new ConcurrentHashMap<>();

    private final ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("judge-background").factory());

    /// @param programRunner stays open when this is closed
    /// @throws IOException if the cache folder can't be used
    public Judge(ProgramRunner programRunner) throws IOException {
        this(programRunner, programRunner.cache());
    }

    public Judge(ProgramRunner programRunner, Path generated) throws IOException {
        this(programRunner, generated, ExplanationBudget.DEFAULT);
    }

    /// @param generated the folder for generated tests and measured limits. Judges on one computer
    ///   may share it
    public Judge(ProgramRunner programRunner, Path generated, ExplanationBudget budget) throws IOException {
        this.programRunner = programRunner;
        this.sandbox = programRunner.sandbox();
        this.suites = new TestSuitePool(programRunner.compiler(), programRunner.jdk(), programRunner.isolates());
        programRunner.languages().forEach(each -> languages.put(each.language(), each));
        this.runner = new FunctionSubmissionRunner(sandbox.contains("cgroup"));
        var checker = new AnswerChecker(suites);
        this.reference = new ReferenceSolutionRunner(languages, runner, checker, programRunner.isolates());
        String harness = programRunner.jdk().harnessVersion();
        var tests = new TestCaseCache(generated, harness, suites, reference::answer);
        reference.use(tests);
        var limits = new CpuLimitCalibrator(
                generated, language -> version(programRunner, language), reference::slowestMicros);
        this.warmup = new ProblemWarmup(programRunner, tests, suites, reference, limits, runner);
        var smaller = new ReducedSizeInputs(suites, tests);
        var explainer = new VerdictExplainer(
                new CounterexampleFinder(
                        suites, checker, runner, reference::reference, budget.shrinking(), programRunner::someoneWaits),
                new TimeComplexityMeter(MEASURING),
                new TimedOutComplexityMeter(smaller, runner, MEASURING_SLOW),
                new MemoryMeter(smaller, budget.weighing()),
                runner,
                programRunner::someoneWaits,
                new RecentExplanations<>(),
                new RecentExplanations<>());
        this.pipeline = new JudgingPipeline(
                languages,
                runner,
                checker,
                tests,
                limits,
                reference,
                explainer,
                new UnoptimizedJavaRunner(limits),
                compilations,
                programRunner::sandbox);
        this.components =
                new Components(tests, reference, limits, checker, programRunner.support(Language.JAVA), runner);
        this.pastedCheck = new PastedProblemCheck(this, programRunner, generated.resolve("checked"));
        long seconds = UNUSED_MAX.toSeconds() / 4;
        var _ = background.scheduleWithFixedDelay(this::closeUnused, seconds, seconds, TimeUnit.SECONDS);
    }

    /// A cache key for measured limits, which changes with the harness and the toolchain version.
    static String version(ProgramRunner programRunner, Language language) {
        return programRunner.jdk().harnessVersion()
                + "-"
                + Integer.toHexString(
                        programRunner.toolchain(language).version().orElse("").hashCode());
    }

    private void closeUnused() {
        suites.closeUnused(UNUSED_MAX);
        programRunner.compiler().closeUnused(UNUSED_MAX);
    }

    /// Prepares the first verdict on a problem in the background. Call this when somebody opens the
    /// problem: it returns immediately, and costs almost nothing if everything is ready.
    ///
    /// @return done when the problem is prepared, or can't be
    public Future<?> prepare(Problem problem, Language language) {
        return warmup.begin(pastedCheck.hasPassed(problem) ? problem : problem.withoutGeneratedCode(), language);
    }

    /// Compiles a saved draft in the background, so that submitting it doesn't have to. Returns
    /// immediately.
    ///
    /// @param owner as in [JudgingListener#owner]
    /// @return done when this draft or a newer one is compiled, or can't be
    public Future<?> prepare(Problem problem, Submission draft, String owner) {
        var _ = prepare(problem, draft.language());
        drafts.put(owner, () -> compile(problem, draft, owner));
        return background.submit(() -> Optional.ofNullable(drafts.remove(owner)).ifPresent(Runnable::run));
    }

    private void compile(Problem problem, Submission draft, String owner) {
        LanguageSupport language = Objects.requireNonNull(languages.get(draft.language()));
        try (var _ = programRunner.awaitIdleSlot();
                CompilationCache.Shared program =
                        compilations.of(owner, language, FormerName.taskFor(problem, draft), draft)) {
            var _ = program.compileDraft();
        } catch (IOException e) { // a submission will report this
            LOG.debug("a draft could not be compiled: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Compiles a draft now, unless saving it already has. Node finds syntax errors only when it loads the code,
    /// which runs its top level. That's done only in a sandbox, because the code may be half typed.
    ///
    /// @param owner as in [JudgingListener#owner]
    public List<CompilerMessage> compileErrors(Problem problem, Submission draft, String owner)
            throws IOException, InterruptedException {
        boolean loads = draft.language() == Language.JAVASCRIPT || draft.language() == Language.TYPESCRIPT;
        try (CompilationCache.Shared shared = compilations.of(
                owner, programRunner.support(draft.language()), FormerName.taskFor(problem, draft), draft)) {
            return switch (shared.compileDraft()) {
                case Compilation.Rejected(List<CompilerMessage> messages) -> messages;
                case Compilation.Done(Program program) ->
                    loads && programRunner.isolates() ? syntaxErrors(problem, program) : List.of();
            };
        }
    }

    private List<CompilerMessage> syntaxErrors(Problem problem, Program program)
            throws IOException, InterruptedException {
        return runner
                .run(program, problem.limits(), problem.limits().cpuMin(), List.of(), (_, _) -> true)
                .unloadable()
                .filter(reason -> reason.kind() == RunLog.Unloadable.Kind.SYNTAX)
                .map(it -> new CompilerMessage(it.file(), it.line(), it.column(), true, it.message()))
                .stream()
                .toList();
    }

    /// Waits for a free slot, then judges.
    ///
    /// @return Judge Error if Onsite or the package fails
    public Judgement judge(Problem problem, Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        Problem task = FormerName.taskFor(runnable(problem), submission);
        return inTurn(submission, progress, slot -> pipeline.judge(slot, task, submission, scope, progress));
    }

    /// Waits for a free slot, then judges without explanations, stopping at the first failing test.
    ///
    /// @return Judge Error if Onsite or the package fails
    public Judgement verdict(Problem problem, Submission submission) throws InterruptedException {
        return inTurn(
                submission,
                JudgingListener.NONE,
                slot -> pipeline.verdict(slot, FormerName.taskFor(problem, submission), submission, Optional.empty()));
    }

    /// Like [#verdict], but overrides the problem's CPU limit per test.
    public Judgement verdict(Problem problem, Submission submission, Duration cpuLimit) throws InterruptedException {
        return inTurn(
                submission,
                JudgingListener.NONE,
                slot -> pipeline.verdict(
                        slot, FormerName.taskFor(problem, submission), submission, Optional.of(cpuLimit)));
    }

    private Problem runnable(Problem problem) {
        return programRunner.isolates() ? problem : problem.withoutGeneratedCode();
    }

    private interface Turn {
        Judgement take(ExecutionSlot slot) throws IOException, InterruptedException, BrokenPackageException;
    }

    private Judgement inTurn(Submission submission, JudgingListener progress, Turn turn) throws InterruptedException {
        try (ExecutionSlot slot = programRunner.acquire(progress)) {
            return turn.take(slot);
        } catch (BrokenPackageException e) {
            return Judgement.error(submission, "the package of this problem is broken: " + e.getMessage(), sandbox);
        } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            return Judgement.error(submission, HostFailure.explain(e, submission), sandbox);
        }
    }

    /// Explains why an input violates a problem's constraints; empty if it's valid.
    ///
    /// @param input canonical JSON of the signature's types
    /// @throws BrokenPackageException if the package's validator fails
    public Optional<String> validate(Problem problem, String input)
            throws IOException, InterruptedException, BrokenPackageException {
        if (runnable(problem).hasOnlyExamples()) {
            boolean isExample = problem.examples().stream()
                    .anyMatch(example -> example.input().equals(input));
            return isExample
                    ? Optional.empty()
                    : Optional.of("Onsite only knows the answers to this problem's examples.");
        }
        return suites.ask(problem, suite -> suite.valid(input));
    }

    /// Waits for a free slot, then returns the reference solution's answer to a valid input. Both are canonical
    /// JSON.
    public String expected(Problem problem, String input)
            throws IOException, InterruptedException, BrokenPackageException {
        try (var _ = programRunner.acquire(JudgingListener.NONE)) {
            return reference.answer(runnable(problem), List.of(input)).getFirst();
        }
    }

    /// The follow-up question that a valid input raises; empty if it's within the problem's standard version.
    public Optional<String> followUp(Problem problem, String input)
            throws IOException, InterruptedException, BrokenPackageException {
        if (runnable(problem).hasOnlyExamples()) {
            return Optional.empty();
        }
        return suites.ask(problem, suite -> suite.followUps(List.of(input))).stream()
                .filter(question -> !question.isEmpty())
                .findFirst();
    }

    /// The parts of a judge that verifying a problem package uses, too. They're valid until the judge is closed.
    public record Components(
            TestCaseCache tests,
            ReferenceSolutionRunner solutions,
            CpuLimitCalibrator limits,
            AnswerChecker checker,
            LanguageSupport java,
            FunctionSubmissionRunner runner) {}

    MistakeMatcher mistakes() {
        return new MistakeMatcher(programRunner, components.tests(), components.checker(), runner);
    }

    public PastedProblemCheck pastedCheck() {
        return pastedCheck;
    }

    public Components components() {
        return components;
    }

    public Toolchain toolchain(Language language) {
        return programRunner.toolchain(language);
    }

    /// Leaves the program runner open.
    @Override
    public void close() {
        background.shutdownNow();
        compilations.close();
        warmup.close();
        suites.close();
    }
}
