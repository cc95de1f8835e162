package onsite.app.exercises.coding;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.command.SourceFile;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.kattis.KattisPackage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "judge",
        description = {
            "Judges a solution and shows its verdict.",
            "Exit code: 0 Accepted, 1 another verdict, 2 usage or bad input, 3 judge error."
        })
public sealed class JudgeCommand implements Callable<Integer> {
    /// Matches an argument that isn't an option or an `@file`, and is a valid path on every OS.
    private static final Pattern PLAIN = Pattern.compile("[\\w./][ -~]*");

    private final CommandContext context;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = {"the solution, or its folder"})
    private List<Path> files = new ArrayList<>();

    @ArgGroup
    private @Nullable Where where;

    @Option(names = "--stage", paramLabel = "N", description = ExerciseIdArgument.STAGE_HELP)
    private @Nullable Integer stage;

    @Option(names = "--lang", paramLabel = "L", description = Language.IDS)
    private String language = "";

    @Option(
            names = "--complexity",
            paramLabel = "C",
            description = "your estimate of its time complexity, which Onsite checks: ${COMPLETION-CANDIDATES}",
            completionCandidates = Notations.class)
    private @Nullable String complexity;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    @Option(names = "--no-explain", description = "stop at the verdict: don't shrink inputs or measure growth")
    private boolean verdictOnly;

    /// The same as `judge`, but the submission is stored.
    @Command(
            name = "submit",
            description = {
                "Judges a solution, and counts it toward your plan.",
                "Exit code: 0 Accepted, 1 another verdict, 2 usage or bad input, 3 judge error."
            })
    public static final class Submit extends JudgeCommand {
        public Submit(CommandContext context) {
            super(context);
        }
    }

    /// The valid values of `--complexity`.
    static final class Notations implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(ComplexityClass.values())
                    .map(ComplexityClass::notation)
                    .iterator();
        }
    }

    /// Mutually exclusive options that identify the problem.
    static final class Where {
        @Option(
                names = "--problem",
                paramLabel = "SLUG",
                description = {
                    "not needed for a file inside a package; for a stage of an object design,",
                    "it's a name such as object:parking-lot-stage-2, and FILE may be a folder"
                })
        private @Nullable String problem;

        @Option(names = "--package", paramLabel = "DIR", description = "a problem package outside the catalog")
        private @Nullable Path directory;
    }

    public JudgeCommand(CommandContext context) {
        this.context = context;
    }

    /// Parses common command lines without picocli, whose class files are too old for the JVM's AOT cache and would
    /// take a third of the time to a verdict.
    ///
    /// @return empty unless the arguments are `judge` with only files, `--problem`, `--lang`, `--json` and
    ///     `--no-explain`
    public static Optional<JudgeCommand> ofPlain(CommandContext context, String... words) {
        var left = new ArrayDeque<>(List.of(words));
        if (!"judge".equals(left.poll())) {
            return Optional.empty();
        }
        var command = new JudgeCommand(context);
        while (!left.isEmpty()) {
            String word = left.remove();
            boolean hasValue = !left.isEmpty() && isValue(left.element());
            if (isValue(word)) {
                command.files.add(Path.of(word));
            } else if (word.equals("--json") && !command.json) {
                command.json = true;
            } else if (word.equals("--no-explain") && !command.verdictOnly) {
                command.verdictOnly = true;
            } else if (word.equals("--lang") && hasValue && command.language.isEmpty()) {
                command.language = left.remove();
            } else if (word.equals("--problem") && hasValue && command.where == null) {
                command.where = new Where();
                command.where.problem = left.remove();
            } else {
                return Optional.empty();
            }
        }
        return command.files.isEmpty() ? Optional.empty() : Optional.of(command);
    }

    private static boolean isValue(String word) {
        return PLAIN.matcher(word).matches();
    }

    /// Judges in this process. `Main` has already asked the server.
    @Override
    public Integer call() throws InterruptedException {
        Optional<CliJudgeRequest> task = task();
        if (task.isEmpty()) {
            var judge = new KattisPackageJudge(context, kattis().orElseThrow());
            return ExitCode.of(judge.print(new SubmittedFiles(files, language), json));
        }
        Language spoken = task.get().submission().language();
        try (var judge = new InProcessJudge(context, context.runnerForOneSubmission(spoken))) {
            return judge.run(task.get(), context.terminal());
        }
    }

    /// Builds the task on the server, resolving paths against the client's working directory.
    Optional<CliJudgeRequest> task(UnaryOperator<Path> locate) {
        files = files.stream().map(locate).toList();
        if (where != null && where.directory != null) {
            where.directory = locate.apply(where.directory);
        }
        return task();
    }

    /// Empty for a Kattis package.
    private Optional<CliJudgeRequest> task() {
        var saving = this instanceof Submit ? CliJudgeRequest.Saving.ALWAYS : CliJudgeRequest.Saving.NEVER;
        Optional<ExerciseIdArgument> other = other();
        if (other.isPresent()) {
            ExerciseId id = other.get().id();
            Submission submission;
            if (LanguageLookup.isJudgedAsProblem(id) || id.is(ExerciseRegistry.SQL)) {
                SourceFile source = onlySource();
                submission = source.submission(id, source.language(id, language));
            } else {
                submission = new SubmittedFiles(files, language).to(other.get());
            }
            return Optional.of(
                    new CliJudgeRequest(Optional.empty(), other.get().text(), submission, json, !verdictOnly, saving));
        }
        Optional<ComplexityClass> stated = stated();
        if (kattis().isPresent()) {
            if (this instanceof Submit) {
                throw ProblemFinder.notInCatalog("a Kattis package");
            }
            if (stated.isPresent()) {
                throw new BadInputException(
                        "--complexity is for problems with tests of growing size, not for Kattis packages.");
            }
            return Optional.empty();
        }
        SourceFile source = onlySource();
        Language spoken = source.language(language);
        Problem problem =
                this instanceof Submit ? new ProblemFinder(context).inCatalog(problem(source)) : problem(source);
        Submission submission = source.submission(problem.id(), spoken).withStatedTime(stated);
        return Optional.of(
                new CliJudgeRequest(Optional.of(problem), Optional.empty(), submission, json, !verdictOnly, saving));
    }

    private SourceFile onlySource() {
        if (files.size() > 1) {
            throw new BadInputException("Name one file. A solution to this problem is a single file.");
        }
        return SourceFile.read(SubmittedFiles.onlySource(files.getFirst(), language));
    }

    private Optional<ExerciseIdArgument> other() {
        if (where != null && where.directory != null && stage == null) {
            return Optional.empty();
        }
        String name = where == null || where.problem == null ? "" : where.problem;
        return ExerciseIdArgument.find(context, name, files.getFirst(), stage);
    }

    private Optional<ComplexityClass> stated() {
        return Optional.ofNullable(complexity)
                .map(notation -> LanguageLookup.complexity(notation, BadInputException::new));
    }

    /// The folder of the Kattis package that `--package` names, or that contains the file.
    private Optional<Path> kattis() {
        if (where != null && where.problem != null) {
            return Optional.empty();
        }
        return where != null && where.directory != null
                ? Optional.of(where.directory).filter(KattisPackage::isOne)
                : ProblemFinder.packageOf(files.getFirst()).filter(KattisPackage::isOne);
    }

    private Problem problem(SourceFile source) {
        var finder = new ProblemFinder(context);
        if (where != null && where.problem != null) {
            return finder.bySlug(where.problem);
        }
        return where != null && where.directory != null ? finder.inPackage(where.directory) : finder.around(source);
    }
}
