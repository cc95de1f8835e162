package onsite.judge;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Progress;
import onsite.exercise.Scope;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.judge.check.AnswerChecker;
import onsite.judge.explain.Counterexamples;
import onsite.judge.explain.GrowthMeter;
import onsite.judge.explain.MemoryMeter;
import onsite.judge.explain.SlowGrowthMeter;
import onsite.judge.tests.Authors;
import onsite.judge.tests.CpuLimits;
import onsite.judge.tests.PackageFault;
import onsite.judge.tests.TestSets;
import onsite.judge.verify.PackageCheck;
import onsite.judge.verify.PackageReport;
import onsite.workshop.Workplace;
import onsite.workshop.Workshop;
import onsite.workshop.language.LanguageSupport;
import onsite.workshop.language.Toolchain;
import onsite.workshop.run.Runner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Judges submissions for coding problems, and answers for their packages. Thread-safe.
public final class Judge implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Judge.class);

    /// For explanations, each: wall time to shrink, CPU time to measure.
    private static final Duration SHRINKING = Duration.ofSeconds(2);

    private static final Duration MEASURING = Duration.ofMillis(300);
    private static final Duration MEASURING_SLOW = Duration.ofMillis(1_500);
    private static final Duration WEIGHING = Duration.ofMillis(500);

    private final Workshop workshop;
    private final String sandbox;
    private final Authors authors;
    private final Judging judging;
    private final Preparation preparation;
    private final PackageCheck packages;

    /// @param workshop stays open when this is closed
    /// @throws IOException if the cache folder can't be used
    public Judge(Workshop workshop) throws IOException {
        this(workshop, workshop.cache());
    }

    /// @param generated the folder for generated tests and measured limits. Judges on one computer
    ///   may share it
    public Judge(Workshop workshop, Path generated) throws IOException {
        this.workshop = workshop;
        this.sandbox = workshop.sandbox();
        this.authors = new Authors(workshop.compiler(), workshop.jdk());
        Map<Language, LanguageSupport> languages = new EnumMap<>(Language.class);
        workshop.languages().forEach(each -> languages.put(each.language(), each));
        var runner = new Runner(sandbox.contains("cgroup"));
        var checker = new AnswerChecker(authors);
        var reference = new AcceptedSolutions(languages, runner, checker);
        String harness = workshop.jdk().harnessVersion();
        var tests = new TestSets(generated, harness, authors, reference::answer);
        reference.use(tests);
        var limits = new CpuLimits(generated, harness, reference::slowestMicros);
        this.preparation = new Preparation(workshop, tests, authors, reference, limits);
        var explanations =
                new Explanations(
                        new Counterexamples(
                                authors,
                                checker,
                                runner,
                                reference::reference,
                                SHRINKING,
                                workshop::someoneWaits),
                        new GrowthMeter(runner, MEASURING),
                        new SlowGrowthMeter(authors, runner, MEASURING_SLOW),
                        new MemoryMeter(authors, runner, WEIGHING),
                        workshop::someoneWaits);
        this.judging =
                new Judging(
                        languages,
                        runner,
                        checker,
                        tests,
                        limits,
                        reference,
                        explanations,
                        sandbox);
        this.packages =
                new PackageCheck(this, tests, reference, limits, checker, workshop.java(), runner);
    }

    /// Prepares the first verdict on a problem in the background. Call this when somebody opens the
    /// problem: it returns immediately, and costs almost nothing if everything is ready.
    ///
    /// @return done when the problem is prepared, or can't be
    public Future<?> prepare(Problem problem, Language language) {
        return preparation.begin(problem, language);
    }

    /// Waits its turn, then judges.
    ///
    /// @return Judge Error if our own machinery or the package fails
    public Judgement judge(Problem problem, Submission submission, Scope scope, Progress progress)
            throws InterruptedException {
        return inTurn(
                problem,
                submission,
                progress,
                place -> judging.judge(place, problem, submission, scope, progress));
    }

    /// Waits its turn, then judges without a word of explanation: the first test that fails ends
    /// the run.
    ///
    /// @return Judge Error if our own machinery or the package fails
    public Judgement verdict(Problem problem, Submission submission) throws InterruptedException {
        return inTurn(
                problem,
                submission,
                Progress.NONE,
                place -> judging.verdict(place, problem, submission, Optional.empty()));
    }

    /// As [#verdict], with a limit of CPU time for each test that is not the problem's own.
    public Judgement verdict(Problem problem, Submission submission, Duration cpuLimit)
            throws InterruptedException {
        return inTurn(
                problem,
                submission,
                Progress.NONE,
                place -> judging.verdict(place, problem, submission, Optional.of(cpuLimit)));
    }

    private interface Turn {
        Judgement take(Workplace place) throws IOException, InterruptedException, PackageFault;
    }

    private Judgement inTurn(Problem problem, Submission submission, Progress progress, Turn turn)
            throws InterruptedException {
        try (Workplace place = workshop.enter(progress)) {
            return turn.take(place);
        } catch (PackageFault e) {
            return judgeError(
                    submission, "the package of this problem is broken: " + e.getMessage());
        } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            LOG.error(
                    "judging a {} submission for {} failed",
                    submission.language(),
                    problem.slug(),
                    e);
            return judgeError(submission, "the judge failed: " + e.getMessage());
        }
    }

    private Judgement judgeError(Submission submission, String message) {
        return new Judgement(
                Verdict.JUDGE_ERROR,
                submission.exercise(),
                submission.language(),
                0,
                0,
                Optional.of(Judgement.Failure.of(message, Optional.empty())),
                List.of(),
                List.of(),
                Optional.empty(),
                Judgement.Timings.NONE,
                0,
                sandbox);
    }

    /// Why an input breaks the constraints of a problem; empty if it keeps them.
    ///
    /// @param input canonical JSON of the signature's types
    /// @throws PackageFault if the package can't say
    public Optional<String> validate(Problem problem, String input)
            throws IOException, InterruptedException, PackageFault {
        return authors.ask(problem, author -> author.valid(input));
    }

    /// Checks a package from its tests to every one of its submissions.
    ///
    /// @param mutants whether the tests have to kill mutants of the reference, too
    public PackageReport check(Problem problem, boolean mutants, PackageCheck.Listener listener)
            throws InterruptedException {
        return packages.check(problem, mutants, listener);
    }

    /// Judges a package's accepted solutions and its wrong answers, and nothing that is slow.
    public PackageReport checkSolutions(Problem problem, PackageCheck.Listener listener)
            throws InterruptedException {
        return packages.checkSolutions(problem, listener);
    }

    public Toolchain toolchain(Language language) {
        return workshop.toolchain(language);
    }

    /// The workshop stays open.
    @Override
    public void close() {
        preparation.close();
        authors.close();
    }
}
