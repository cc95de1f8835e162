package onsite.app.admin.authoring;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.ProgressLine;
import onsite.catalog.Diagnostic;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.ProblemReferenceCheck;
import onsite.exercise.CheckDepth;
import onsite.exercise.ExerciseId;
import onsite.judge.verify.Mutant;
import onsite.judge.verify.MutationReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Proves exercises, and lists what's wrong. For a problem, it judges every",
            "submission, and runs the tests on mutants of the reference solution. It also",
            "opens the page of each exercise. A proof that passed on this computer isn't",
            "repeated until its inputs change.",
            "The last line is 'N passed, M failed'; the exit code is 0 only if M is 0."
        })
public final class ContentCheckCommand implements Callable<Integer> {
    private final CommandContext context;
    private final ExercisePageChecker pages;

    @Parameters(
            paramLabel = "SLUG|DIR",
            arity = "0..*",
            description = "all exercises by default; KIND: is all of one kind, such as assisted:")
    private List<String> named = new ArrayList<>();

    @Option(names = "--no-mutants", description = "leaves the mutants out, which takes less time")
    private boolean noMutants;

    @Option(names = "--pages", description = "only reads the files and opens the pages")
    private boolean pagesOnly;

    @Option(names = "--solutions", description = "only judges solutions and quick wrong answers")
    private boolean solutionsOnly;

    @Option(names = "--again", description = "also repeats the proofs that have passed")
    private boolean again;

    @Option(names = "--unproved", description = "runs nothing, and lists what isn't proved")
    private boolean unproved;

    @Option(
            names = "--undeclared",
            description = {
                "prints, for each mutant that survives, the entry of mutants.yaml",
                "that would declare it equivalent"
            })
    private boolean undeclared;

    public ContentCheckCommand(CommandContext context, ExercisePageChecker pages) {
        this.context = context;
        this.pages = pages;
    }

    /// A target, and how to check it.
    private record Job(ContentCheckTarget target, ContentCheckTarget.Read work) {}

    @Override
    public Integer call() throws InterruptedException {
        if (unproved && (pagesOnly || solutionsOnly || again)) {
            throw new BadInputException(
                    "--unproved runs nothing, so it can't go with --pages, --solutions or --again.");
        }
        try (SharedProgramRunner shared = context.programRunner()) {
            List<ContentCheckTarget> targets = new ContentCheckArguments(context, shared, !noMutants).of(named);
            if (unproved) {
                return listUnproved(targets, proofs(shared));
            }
            List<Job> jobs = jobs(targets, shared);
            List<ExerciseId> exercises = targets.stream()
                    .flatMap(target -> target.exercise().stream())
                    .toList();
            Map<ExerciseId, String> badPages = exercises.isEmpty() ? Map.of() : pages.mistakes(exercises);
            int badFiles = named.isEmpty() ? showGuide() : 0;
            int failed = runAll(jobs, badPages);
            println((jobs.size() - failed) + " passed, " + (failed + badFiles) + " failed");
            return failed + badFiles == 0 ? ExitCode.DONE : ExitCode.NOT_ACCEPTED;
        }
    }

    private PassedCheckCache proofs(SharedProgramRunner shared) {
        return new PassedCheckCache(context.home().cache().resolve("proofs"), shared.environment(), context.clock());
    }

    private int listUnproved(List<ContentCheckTarget> targets, PassedCheckCache proofs) {
        List<String> names = targets.stream()
                .filter(target -> target.inputs()
                        .flatMap(proofs::key)
                        .flatMap(proofs::find)
                        .isEmpty())
                .map(ContentCheckTarget::name)
                .toList();
        names.forEach(this::println);
        context.err().println((targets.size() - names.size()) + " proved, " + names.size() + " unproved");
        return names.isEmpty() ? ExitCode.DONE : ExitCode.NOT_ACCEPTED;
    }

    private List<Job> jobs(List<ContentCheckTarget> targets, SharedProgramRunner shared) {
        if (pagesOnly || targets.isEmpty()) {
            return targets.stream()
                    .map(target -> new Job(target, target.read()))
                    .toList();
        }
        PassedCheckCache proofs = proofs(shared);
        return targets.stream().map(target -> job(target, proofs)).toList();
    }

    private Job job(ContentCheckTarget target, PassedCheckCache proofs) {
        Optional<String> key = target.inputs().flatMap(proofs::key);
        Optional<ContentCheckResult> remembered = again ? Optional.empty() : key.flatMap(proofs::find);
        if (remembered.isPresent()) {
            return new Job(target, progress -> {
                ContentCheckResult read = target.read().check(progress);
                return read.hasPassed() ? remembered.get() : read;
            });
        }
        target.chosen().run();
        CheckDepth depth = solutionsOnly ? CheckDepth.SOLUTIONS : CheckDepth.PROOF;
        boolean lacksMutants = noMutants && target.isProblem();
        return new Job(target, progress -> {
            ContentCheckResult checked = target.run().check(depth, progress);
            if (!checked.hasPassed()) {
                key.ifPresent(proofs::forget);
            } else if (depth == CheckDepth.PROOF && !lacksMutants && checked.isDecided()) {
                // The author may have edited a file while the check ran.
                if (key.equals(target.inputs().flatMap(proofs::key))) {
                    key.ifPresent(same -> proofs.remember(same, checked));
                }
            }
            return checked;
        });
    }

    /// Runs the checks on all cores, and prints the results in order.
    ///
    /// @return the number of failures
    private int runAll(List<Job> jobs, Map<ExerciseId, String> badPages) throws InterruptedException {
        int failed = 0;
        var mutants = new ArrayList<MutationReport>();
        try (var progress = new ProgressLine(context.terminal());
                var checkers = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            List<Future<ContentCheckResult>> results = jobs.stream()
                    .map(job -> checkers.submit(() -> job.work().check(progress::detail)))
                    .toList();
            for (int i = 0; i < jobs.size(); i++) {
                ContentCheckTarget target = jobs.get(i).target();
                ContentCheckResult checked =
                        results.get(i).get().withPage(target.exercise().map(badPages::get));
                progress.erase();
                show(target.name(), checked);
                failed += checked.hasPassed() ? 0 : 1;
                checked.mutants().ifPresent(mutants::add);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a check failed", e);
        }
        if (!mutants.isEmpty()) {
            println(summary(mutants));
        }
        return failed;
    }

    private static String summary(List<MutationReport> reports) {
        long made = reports.stream().mapToLong(MutationReport::made).sum();
        long killed = reports.stream().mapToLong(MutationReport::killed).sum();
        return String.format(
                Locale.ROOT,
                "mutants: %,d made, %,d killed, %,d declared equivalent, %,d survive (%.1f %%)",
                made,
                killed,
                reports.stream().mapToLong(MutationReport::declared).sum(),
                reports.stream().mapToLong(report -> report.survivors().size()).sum(),
                made == 0 ? 100.0 : 100.0 * killed / made);
    }

    /// Prints the errors in the guide and in links between problems.
    ///
    /// @return the number of files with errors
    private int showGuide() {
        ProblemCatalog catalog = context.catalog();
        Map<Path, List<String>> wrong = Stream.concat(
                        catalog.guideDiagnostics().stream(), ProblemReferenceCheck.mistakes(catalog).stream())
                .collect(Collectors.groupingBy(
                        Diagnostic::file, TreeMap::new, Collectors.mapping(Diagnostic::toString, Collectors.toList())));
        wrong.forEach(
                (file, mistakes) -> show(String.valueOf(file.getFileName()), ContentCheckResult.broken(mistakes)));
        return wrong.size();
    }

    private void show(String name, ContentCheckResult checked) {
        var terminal = context.terminal();
        var paint = terminal.paint();
        println((checked.hasPassed() ? paint.good("✓") : paint.bad("✗")) + " " + name);
        checked.complaints().stream().flatMap(String::lines).forEach(line -> println("    " + line));
        checked.warnings().forEach(warning -> println("    " + paint.warning("warning:") + " " + warning));
        checked.facts().forEach(fact -> println("    " + fact));
        if (undeclared) {
            checked.mutants().stream()
                    .flatMap(mutants -> mutants.survivors().stream())
                    .forEach(mutant -> terminal.out().print(entry(mutant)));
        }
        terminal.out().flush();
    }

    private void println(String line) {
        context.out().println(line);
    }

    private static String entry(Mutant mutant) {
        return "- line: %s\n  mutant: %s\n  reason: FILL IN why no test can tell them apart\n"
                .formatted(quoted(mutant.lineFrom()), quoted(mutant.lineTo()));
    }

    /// In a single-quoted YAML string, the only escape is a doubled quote.
    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
