package onsite.catalog;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// Checks references across problems: LeetCode numbers must be unique, and `followUpTo` must name another problem.
/// These errors don't remove a problem from the catalog.
public final class ProblemReferenceCheck {
    private ProblemReferenceCheck() {}

    public static List<Diagnostic> mistakes(ProblemCatalog catalog) {
        var diagnostics = new Diagnostics();
        var owners = new HashMap<String, Slug>();
        for (Problem problem : catalog.problems().values()) {
            Path file = Path.of(ProblemCatalog.PROBLEMS, problem.slug().text(), PackageReader.PROBLEM);
            for (String alias : problem.aliases()) {
                Slug owner = owners.putIfAbsent(alias, problem.slug());
                if (owner != null && alias.matches("LeetCode \\d+")) {
                    diagnostics.add(file, 0, alias + " is also an alias of " + owner + ": move one to similarTo");
                }
            }
            problem.followUpTo()
                    .filter(slug ->
                            slug.equals(problem.slug()) || catalog.problem(slug).isEmpty())
                    .ifPresent(slug -> diagnostics.add(file, 0, "followUpTo must name another problem, not " + slug));
        }
        return diagnostics.all();
    }
}
