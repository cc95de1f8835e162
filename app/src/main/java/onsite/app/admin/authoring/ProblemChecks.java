package onsite.app.admin.authoring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.editor.Editorial;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.Diagnostic;
import onsite.catalog.PackageReadResult;
import onsite.catalog.ProblemPackage;
import onsite.exercise.CheckDepth;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.judge.verify.PackageCheck;
import onsite.kattis.KattisCheckReport;
import onsite.kattis.KattisPackage;
import onsite.kattis.KattisService;

/// Checks the folder of a coding problem, in Onsite's format or Kattis's.
///
/// @param mutants whether a full check includes mutation testing
record ProblemChecks(CommandContext context, SharedProgramRunner shared, boolean mutants) {

    private interface Judging {
        ContentCheckResult check(Problem problem) throws InterruptedException;
    }

    ContentCheckTarget of(Path folder) {
        String name = String.valueOf(folder.getFileName());
        if (KattisPackage.isOne(folder)) {
            // Never cached: a Kattis package may use compilers that the cache key doesn't cover.
            ContentCheckTarget.Read all = progress -> kattis(folder, steps(name, progress));
            return new ContentCheckTarget(
                    name,
                    inCatalog(folder, name),
                    Optional.empty(),
                    () -> {},
                    all,
                    (_, progress) -> all.check(progress));
        }
        return new ContentCheckTarget(
                name,
                inCatalog(folder, name),
                Optional.of(new ContentCheckTask.Inputs(folder, ProblemChecks.class)),
                () -> {},
                _ -> read(folder, _ -> ContentCheckResult.read()),
                (depth, progress) -> read(folder, problem -> judge(problem, depth, steps(name, progress))));
    }

    private static PackageCheck.Listener steps(String name, Consumer<String> progress) {
        return step -> progress.accept(name + ": " + step);
    }

    private Optional<ExerciseId> inCatalog(Path folder, String name) {
        return context.content().resolve("problems").resolve(name).equals(folder) && Slug.isSlug(name)
                ? Optional.of(ExerciseId.problem(new Slug(name)))
                : Optional.empty();
    }

    private static ContentCheckResult read(Path folder, Judging then) throws InterruptedException {
        PackageReadResult reading = ProblemPackage.read(folder);
        if (reading.problem().isEmpty()) {
            return ContentCheckResult.broken(
                    reading.diagnostics().stream().map(Diagnostic::toString).toList());
        }
        try {
            Editorial.of(reading.problem().get());
        } catch (IllegalArgumentException e) {
            return ContentCheckResult.broken(List.of("editorial.md: " + e.getMessage()));
        }
        return then.check(reading.problem().get());
    }

    private ContentCheckResult judge(Problem problem, CheckDepth depth, PackageCheck.Listener listener)
            throws InterruptedException {
        return ContentCheckResult.of(
                switch (depth) {
                    case SOLUTIONS -> new PackageCheck(shared.judge()).checkSolutions(problem, listener);
                    case PROOF -> new PackageCheck(shared.judge()).check(problem, mutants, listener);
                });
    }

    private ContentCheckResult kattis(Path folder, PackageCheck.Listener listener) throws InterruptedException {
        try {
            KattisCheckReport report =
                    new KattisService(shared.runner()).check(KattisPackage.read(folder), listener::step);
            report.notes().forEach(note -> context.err().println("note: " + note));
            return ContentCheckResult.broken(report.faults());
        } catch (IOException e) {
            return ContentCheckResult.broken(List.of("the package can't be checked: " + e.getMessage()));
        }
    }
}
