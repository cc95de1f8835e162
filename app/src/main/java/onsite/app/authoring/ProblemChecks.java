package onsite.app.authoring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.coding.Editorial;
import onsite.app.command.Surroundings;
import onsite.app.practice.ExerciseCheck;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.Diagnostic;
import onsite.catalog.ProblemPackage;
import onsite.catalog.Reading;
import onsite.exercise.CheckDepth;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.judge.verify.PackageCheck;
import onsite.kattis.KattisPackage;
import onsite.kattis.KattisPackages;
import onsite.kattis.KattisReport;

/// Checks the folder of a coding problem, in Onsite's format or Kattis's.
///
/// @param mutants whether a full check includes mutation testing
record ProblemChecks(Surroundings surroundings, SharedWorkshop shared, boolean mutants) {

    private interface Judging {
        Checked check(Problem problem) throws InterruptedException;
    }

    CheckTarget of(Path folder) {
        String name = String.valueOf(folder.getFileName());
        if (KattisPackage.isOne(folder)) {
            // Never cached: a Kattis package may use compilers that the cache key doesn't cover.
            CheckTarget.Read all = progress -> kattis(folder, steps(name, progress));
            return new CheckTarget(
                    name,
                    inCatalog(folder, name),
                    Optional.empty(),
                    () -> {},
                    all,
                    (_, progress) -> all.check(progress));
        }
        return new CheckTarget(
                name,
                inCatalog(folder, name),
                Optional.of(new ExerciseCheck.Inputs(folder, ProblemChecks.class)),
                () -> {},
                _ -> read(folder, _ -> Checked.read()),
                (depth, progress) -> read(folder, problem -> judge(problem, depth, steps(name, progress))));
    }

    private static PackageCheck.Listener steps(String name, Consumer<String> progress) {
        return step -> progress.accept(name + ": " + step);
    }

    private Optional<ExerciseId> inCatalog(Path folder, String name) {
        return surroundings.content().resolve("problems").resolve(name).equals(folder) && Slug.isSlug(name)
                ? Optional.of(ExerciseId.problem(new Slug(name)))
                : Optional.empty();
    }

    private static Checked read(Path folder, Judging then) throws InterruptedException {
        Reading reading = ProblemPackage.read(folder);
        if (reading.problem().isEmpty()) {
            return Checked.broken(
                    reading.diagnostics().stream().map(Diagnostic::toString).toList());
        }
        try {
            Editorial.of(reading.problem().get());
        } catch (IllegalArgumentException e) {
            return Checked.broken(List.of("editorial.md: " + e.getMessage()));
        }
        return then.check(reading.problem().get());
    }

    private Checked judge(Problem problem, CheckDepth depth, PackageCheck.Listener listener)
            throws InterruptedException {
        return Checked.of(
                switch (depth) {
                    case SOLUTIONS -> shared.judge().checkSolutions(problem, listener);
                    case PROOF -> shared.judge().check(problem, mutants, listener);
                });
    }

    private Checked kattis(Path folder, PackageCheck.Listener listener) throws InterruptedException {
        try {
            KattisReport report =
                    new KattisPackages(shared.workshop()).check(KattisPackage.read(folder), listener::step);
            report.notes().forEach(note -> surroundings.terminal().err().println("note: " + note));
            return Checked.broken(report.faults());
        } catch (IOException e) {
            return Checked.broken(List.of("the package can't be checked: " + e.getMessage()));
        }
    }
}
