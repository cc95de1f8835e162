package onsite.app.platform.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.catalog.Diagnostic;
import onsite.catalog.PackageReadResult;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.ProblemPackage;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// Resolves a slug, a LeetCode number or a file path to a problem.
public record ProblemFinder(CommandContext context) {
    /// @throws BadInputException if there's no such problem; the message suggests the closest slug
    public Problem bySlug(String slug) {
        Optional<Problem> found = named(slug).or(() -> slug.matches("\\d+") ? numbered(slug) : Optional.empty());
        if (found.isPresent()) {
            return found.get();
        }
        ProblemCatalog catalog = context.loadContent().catalog();
        List<String> slugs =
                catalog.problems().keySet().stream().map(Slug::text).toList();
        throw new BadInputException("There's no problem called " + ErrorText.quoted(slug)
                + ErrorText.nearest(slug, slugs)
                        .map(near -> "; did you mean " + near + "?")
                        .orElse(". To list all problems, run ./onsite problems."));
    }

    /// Reads only this problem, which is quicker than checking all content for changes.
    private Optional<Problem> named(String name) {
        if (PastedProblems.isId(name)) {
            try (Store store = context.openStore()) {
                return new PastedProblems(store.journal()).find(ExerciseId.problem(new Slug(name)));
            }
        }
        return Optional.of(name)
                .filter(Slug::isSlug)
                .map(context.content().resolve("problems")::resolve)
                .filter(Files::isDirectory)
                .map(this::inPackage);
    }

    /// In a numbered folder, a file such as `2.py` or `permutations.py` is one of its solutions.
    private Optional<Problem> inName(String stem, String folder) {
        boolean isTitled = LeetCodeNumberParser.alias(stem).isPresent() && !stem.matches("\\D*\\d+");
        return isTitled || LeetCodeNumberParser.alias(folder).isEmpty()
                ? named(stem).or(() -> numbered(stem))
                : numbered(folder);
    }

    /// Empty if the name has no LeetCode number.
    ///
    /// @throws BadInputException if no problem has that number
    private Optional<Problem> numbered(String name) {
        return LeetCodeNumberParser.alias(name).map(this::withAlias);
    }

    private Problem withAlias(String alias) {
        Collection<Problem> all = context.loadContent().catalog().problems().values();
        String similar = all.stream()
                .filter(problem -> problem.similarTo().contains(alias))
                .map(problem -> " A similar problem is " + problem.slug() + ".")
                .findFirst()
                .orElse("");
        return all.stream()
                .filter(problem -> problem.aliases().contains(alias))
                .findFirst()
                .orElseThrow(() -> new BadInputException(
                        "Onsite doesn't have " + alias + "." + similar + " To choose a problem, add --problem SLUG."));
    }

    /// @throws BadInputException if the folder isn't a valid problem package
    public Problem inPackage(Path directory) {
        if (!Files.isRegularFile(directory.resolve("problem.yaml"))) {
            throw new BadInputException(directory + " isn't a problem: it has no problem.yaml.");
        }
        PackageReadResult reading = ProblemPackage.read(directory);
        return reading.problem().orElseThrow(() -> {
            Diagnostic first = reading.diagnostics().getFirst();
            int more = reading.diagnostics().size() - 1;
            String rest = more > 0 ? " (and " + more + " more; ./onsite content check lists them)" : "";
            return new BadInputException("The problem " + directory.getFileName() + " has a mistake: " + first + rest);
        });
    }

    /// @throws BadInputException if it was read from somewhere else, and differs from the catalog's
    public Problem inCatalog(Problem problem) {
        return named(problem.slug().text())
                .filter(ours -> ours.version().equals(problem.version()))
                .orElseThrow(() -> notInCatalog(problem.directory().toString()));
    }

    public static BadInputException notInCatalog(String what) {
        return new BadInputException(
                "Only Onsite's own exercises count toward your plan. For " + what + ", use ./onsite judge.");
    }

    /// The package that contains a file.
    public static Optional<Path> packageOf(Path file) {
        return Stream.iterate(file.toAbsolutePath().normalize().getParent(), folder -> folder != null, Path::getParent)
                .filter(folder -> Files.isRegularFile(folder.resolve("problem.yaml")))
                .findFirst();
    }

    /// Infers a file's problem from, in order: the package that contains it; a plugin's header; its folder's name,
    /// which `start` sets to the slug; a LeetCode number or slug in the name of the file or its folder.
    public Problem around(SourceFile source) {
        Path file = source.path();
        Optional<Path> folder = packageOf(file);
        if (folder.isPresent()) {
            return inPackage(folder.get());
        }
        Path parent = file.toAbsolutePath().normalize().getParent();
        String name = parent == null || parent.getFileName() == null
                ? ""
                : parent.getFileName().toString();
        String stem = String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
        return LeetCodeNumberParser.aliasInHeader(source.lenientText())
                .map(this::withAlias)
                .or(() -> named(name))
                .or(() -> inName(stem, name))
                .orElseThrow(() -> new BadInputException("Which problem does " + file + " solve? Add --problem SLUG."));
    }
}
