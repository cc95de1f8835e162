package onsite.app.coding;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.command.Surroundings;
import onsite.app.terminal.BadInput;
import onsite.catalog.Catalog;
import onsite.catalog.Diagnostic;
import onsite.catalog.ProblemPackage;
import onsite.catalog.Reading;
import onsite.catalog.text.Wording;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// Resolves a slug, a LeetCode number or a file path to a problem.
public final class ProblemFinder {
    private final Surroundings surroundings;

    public ProblemFinder(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /// @throws BadInput if there's no such problem; the message suggests the closest slug
    public Problem bySlug(String slug) {
        Optional<Problem> found = named(slug).or(() -> slug.matches("\\d+") ? numbered(slug) : Optional.empty());
        if (found.isPresent()) {
            return found.get();
        }
        Catalog catalog = surroundings.everything().catalog();
        throw new BadInput("There's no problem called "
                + Wording.quoted(slug)
                + Wording.nearest(
                                slug,
                                catalog.problems().keySet().stream()
                                        .map(Slug::text)
                                        .toList())
                        .map(near -> "; did you mean " + near + "?")
                        .orElse(". To list all problems, run ./onsite problems."));
    }

    /// Reads only this problem, which is quicker than checking all content for changes.
    private Optional<Problem> named(String name) {
        return Optional.of(name)
                .filter(Slug::isSlug)
                .map(surroundings.content().resolve("problems")::resolve)
                .filter(Files::isDirectory)
                .map(this::inPackage);
    }

    /// In a numbered folder, a file such as `2.py` or `permutations.py` is one of its solutions.
    private Optional<Problem> inName(String stem, String folder) {
        boolean isTitled = NumberedName.alias(stem).isPresent() && !stem.matches("\\D*\\d+");
        return isTitled || NumberedName.alias(folder).isEmpty()
                ? named(stem).or(() -> numbered(stem))
                : numbered(folder);
    }

    /// Empty if the name has no LeetCode number.
    ///
    /// @throws BadInput if no problem has that number
    private Optional<Problem> numbered(String name) {
        return NumberedName.alias(name).map(this::withAlias);
    }

    private Problem withAlias(String alias) {
        Collection<Problem> all = surroundings.everything().catalog().problems().values();
        String similar = all.stream()
                .filter(problem -> problem.similarTo().contains(alias))
                .map(problem -> " A similar problem is " + problem.slug() + ".")
                .findFirst()
                .orElse("");
        return all.stream()
                .filter(problem -> problem.aliases().contains(alias))
                .findFirst()
                .orElseThrow(() -> new BadInput(
                        "Onsite doesn't have " + alias + "." + similar + " To choose a problem, add --problem SLUG."));
    }

    /// @throws BadInput if the folder isn't a valid problem package
    Problem inPackage(Path directory) {
        if (!Files.isRegularFile(directory.resolve("problem.yaml"))) {
            throw new BadInput(directory + " isn't a problem: it has no problem.yaml.");
        }
        Reading reading = ProblemPackage.read(directory);
        return reading.problem().orElseThrow(() -> {
            Diagnostic first = reading.diagnostics().getFirst();
            return new BadInput("The problem "
                    + directory.getFileName()
                    + " has a mistake: "
                    + first
                    + (reading.diagnostics().size() > 1
                            ? " (and "
                                    + (reading.diagnostics().size() - 1)
                                    + " more; ./onsite content check lists them)"
                            : ""));
        });
    }

    /// The package that contains a file.
    static Optional<Path> packageOf(Path file) {
        return Stream.iterate(file.toAbsolutePath().normalize().getParent(), folder -> folder != null, Path::getParent)
                .filter(folder -> Files.isRegularFile(folder.resolve("problem.yaml")))
                .findFirst();
    }

    /// Infers a file's problem from, in order: the package that contains it; its folder's name, which `start` sets to
    /// the slug; a LeetCode number or slug in the name of the file or its folder.
    Problem around(Path file) {
        Optional<Path> folder = packageOf(file);
        if (folder.isPresent()) {
            return inPackage(folder.get());
        }
        Path parent = file.toAbsolutePath().normalize().getParent();
        String name = parent == null || parent.getFileName() == null
                ? ""
                : parent.getFileName().toString();
        String stem = String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
        return named(name)
                .or(() -> inName(stem, name))
                .orElseThrow(() -> new BadInput("Which problem does " + file + " solve? Add --problem SLUG."));
    }
}
