package onsite.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import onsite.catalog.ExampleSubmission;
import onsite.exercise.Example;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestCaseCache;
import onsite.runner.language.Compilation;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import org.jspecify.annotations.Nullable;

/// Runs the accepted solutions of a package. `Solution.java`, `solution.py` and `solution.go` are its reference
/// solutions: the first provides the expected answers, and each sets the time limit for its language.
public final class ReferenceSolutionRunner {
    private static final String REFERENCE = "accepted/Solution.java";
    private static final int REFERENCES_MAX = 64;
    private static final String BRUTE_FORCE = "BruteForce.java";

    private final Map<Language, LanguageSupport> languages;
    private final FunctionSubmissionRunner runner;
    private final AnswerChecker checker;
    private final boolean isolates;
    private final Map<String, Program> references = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Program> eldest) {
            return size() > REFERENCES_MAX;
        }
    };
    private @Nullable TestCaseCache tests;

    ReferenceSolutionRunner(
            Map<Language, LanguageSupport> languages,
            FunctionSubmissionRunner runner,
            AnswerChecker checker,
            boolean isolates) {
        this.isolates = isolates;
        this.languages = languages;
        this.runner = runner;
        this.checker = checker;
    }

    /// Breaks a circular dependency: the test sets need the reference's answers, and timing the reference needs the
    /// tests.
    void use(TestCaseCache sets) {
        tests = sets;
    }

    /// Whether a packaged submission is the brute force, which skips the large tests.
    public static boolean isBruteForce(ExampleSubmission submission) {
        return submission.solvesEverything()
                && (submission.file().endsWith(BRUTE_FORCE) || submission.file().endsWith("brute_force.py"));
    }

    /// Whether a packaged submission is the reference in its language.
    public static boolean isReference(ExampleSubmission submission) {
        return submission.solvesEverything()
                && submission
                        .file()
                        .getFileName()
                        .toString()
                        .equalsIgnoreCase("solution." + submission.language().extension());
    }

    /// The reference solution's answers, as canonical JSON.
    public List<String> answer(Problem problem, List<String> inputs)
            throws IOException, InterruptedException, BrokenPackageException {
        if (problem.hasOnlyExamples()) {
            return exampleAnswers(problem, inputs);
        }
        Path file = referenceFile(problem);
        return answers(file, inputs, run(problem, file, reference(problem), inputs));
    }

    private static List<String> exampleAnswers(Problem problem, List<String> inputs) throws BrokenPackageException {
        var answers = new ArrayList<String>();
        for (String input : inputs) {
            answers.add(problem.examples().stream()
                    .filter(example -> example.input().equals(input))
                    .findFirst()
                    .orElseThrow(() -> new BrokenPackageException("only its examples have answers"))
                    .answer());
        }
        return answers;
    }

    public Path referenceFile(Problem problem) {
        return problem.directory().resolve("submissions").resolve(REFERENCE);
    }

    /// The reference solution, compiled once per package version. It's shared and can be started at any time, so
    /// don't close it.
    Program reference(Problem problem) throws IOException, InterruptedException, BrokenPackageException {
        String key = problem.slug() + " " + problem.version() + " " + problem.directory();
        Program known;
        synchronized (references) {
            known = references.get(key);
        }
        if (known != null) {
            return known;
        }
        Program program = compiledJava(problem, referenceFile(problem));
        synchronized (references) {
            references.put(key, program);
        }
        return program;
    }

    /// The brute force's answers.
    public List<String> answerByBruteForce(Problem problem, List<String> inputs)
            throws IOException, InterruptedException, BrokenPackageException {
        Path file = bruteForceFile(problem);
        try (Program program = bruteForce(problem)) {
            return answers(file, inputs, run(problem, file, program, inputs));
        }
    }

    private static Path bruteForceFile(Problem problem) {
        return problem.directory().resolve("submissions/accepted").resolve(BRUTE_FORCE);
    }

    /// Compiles the brute force. The caller closes it.
    public Program bruteForce(Problem problem) throws IOException, InterruptedException, BrokenPackageException {
        return compiledJava(problem, bruteForceFile(problem));
    }

    private Program compiledJava(Problem problem, Path file)
            throws IOException, InterruptedException, BrokenPackageException {
        if (!Files.isRegularFile(file)) {
            throw new BrokenPackageException(
                    problem.directory().relativize(file) + " is missing: it provides the expected answers");
        }
        return compiled(problem, new ExampleSubmission(file, Language.JAVA, Verdict.ACCEPTED));
    }

    private static List<String> answers(Path file, List<String> inputs, RunLog log) throws BrokenPackageException {
        var answers = new ArrayList<String>();
        for (RunLog.Outcome outcome : log.outcomes()) {
            if (!(outcome instanceof RunLog.Answered answered)) {
                throw new BrokenPackageException.Crash(
                        file.getFileName() + " fails on " + shortened(inputs.get(answers.size())) + ": " + outcome);
            }
            answers.add(answered.json());
        }
        if (answers.size() < inputs.size()) {
            throw new BrokenPackageException("%s does not finish (%s) on %s"
                    .formatted(file.getFileName(), log.ending(), shortened(inputs.get(answers.size()))));
        }
        return answers;
    }

    private static String shortened(String text) {
        return HumanFormat.truncate(text, 200);
    }

    /// Compiles the reference solution in a language. The caller closes it.
    Program compiled(Problem problem, Language language)
            throws IOException, InterruptedException, BrokenPackageException {
        return compiled(
                problem,
                referenceIn(problem, language)
                        .orElseThrow(() -> new BrokenPackageException(
                                "submissions/accepted has no solution in " + language.label())));
    }

    private static Optional<ExampleSubmission> referenceIn(Problem problem, Language language) {
        return ExampleSubmission.list(problem.directory()).stream()
                .filter(packaged -> packaged.language() == language && isReference(packaged))
                .findFirst();
    }

    /// Compiles one of the package's submissions. The caller closes it.
    public Program compiled(Problem problem, ExampleSubmission packaged)
            throws IOException, InterruptedException, BrokenPackageException {
        return compiled(
                problem, read(problem, packaged), packaged.file().getFileName().toString());
    }

    /// Compiles code of the package. The caller closes it.
    ///
    /// @param name the code's name in an error
    public Program compiled(Problem problem, Submission submission, String name)
            throws IOException, InterruptedException, BrokenPackageException {
        if (problem.testsBy().isPresent() && !isolates) {
            throw new BrokenPackageException("a model's code only runs in a sandbox");
        }
        LanguageSupport support = languages.get(submission.language());
        if (support == null || !support.toolchain().isPresent()) {
            throw new IOException(submission.language().label() + " is not installed");
        }
        return switch (support.compile(compilable(problem, submission), problem.signature())) {
            case Compilation.Rejected<?> rejected ->
                throw new BrokenPackageException(name + " does not compile: " + rejected.messages());
            case Compilation.Done(Program program) -> program;
        };
    }

    private RunLog run(Problem problem, Path file, Program program, List<String> inputs)
            throws IOException, InterruptedException, BrokenPackageException {
        Limits limits = problem.limits();
        RunLog log = runner.run(program, limits, limits.cpuMax(), inputs, (test, outcome) -> true);
        if (log.unloadable().isPresent()) {
            throw new BrokenPackageException(
                    file.getFileName() + ": " + log.unloadable().get().message());
        }
        return log;
    }

    /// A submission together with the adapter or driver that calls it.
    public static Submission compilable(Problem problem, Submission submission) throws IOException {
        return CompilationCache.adapted(problem, submission);
    }

    /// A file of the package as a submission.
    public static Submission read(Problem problem, ExampleSubmission packaged) throws IOException {
        var files = new TreeMap<String, String>();
        files.put(packaged.language().fileName(), Files.readString(packaged.file()));
        return new Submission(problem.slug(), packaged.language(), files);
    }

    OptionalLong slowestMicros(Problem problem, Language language)
            throws IOException, InterruptedException, BrokenPackageException {
        if (tests == null) {
            throw new IllegalStateException("the accepted solutions were given no tests");
        }
        List<String> inputs =
                tests.of(problem, language).stream().map(TestCase::input).toList();
        Optional<ExampleSubmission> packaged = referenceIn(problem, language);
        if (packaged.isEmpty() || problem.hasOnlyExamples()) {
            return OptionalLong.empty();
        }
        try (Program program = compiled(problem, packaged.get())) {
            RunLog log = run(problem, packaged.get().file(), program, inputs);
            // A run that was cut short may have missed the slowest test.
            return log.ending() == RunLog.Ending.COMPLETE
                    ? log.outcomes().stream()
                            .mapToLong(RunLog.Outcome::cpuMicros)
                            .max()
                    : OptionalLong.empty();
        }
    }

    /// Describes the first example whose stated answer differs from the reference solution's, if any.
    public Optional<String> contradictedExample(Problem problem)
            throws IOException, InterruptedException, BrokenPackageException {
        List<String> answers =
                answer(problem, problem.examples().stream().map(Example::input).toList());
        for (int i = 0; i < answers.size(); i++) {
            Example example = problem.examples().get(i);
            Optional<String> mismatch = checker.mismatch(problem, example.input(), answers.get(i), example.answer());
            if (mismatch.isPresent()) {
                return Optional.of("example %s says %s, the reference answers %s"
                        .formatted(i + 1, example.answer(), answers.get(i)));
            }
        }
        return Optional.empty();
    }
}
