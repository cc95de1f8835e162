package onsite.catalog;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import onsite.catalog.file.TextResource;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Slug;

/// Generates a new problem package from a template. Until the author fills in every placeholder, reading the package
/// reports the remaining lines.
public final class ProblemSkeleton {
    private static final String KIND = "problem";
    private static final List<String> FILES = List.of(
            PackageReader.PROBLEM,
            PackageReader.STATEMENT,
            PackageReader.INTERVIEW,
            PackageReader.EDITORIAL,
            PackageReader.TESTS,
            "submissions/accepted/Solution.java",
            "submissions/accepted/BruteForce.java",
            "submissions/accepted/solution.py",
            "submissions/accepted/solution.go",
            "submissions/wrong_answer/Overflows.java",
            "submissions/time_limit_exceeded/Slow.java");

    private ProblemSkeleton() {}

    /// Creates `problems/SLUG` in a content folder, atomically.
    ///
    /// @param kind the kind of exercise; only `problem` is supported
    /// @param contentRoot the folder that holds `problems/`
    /// @return the package's folder
    /// @throws IllegalArgumentException if the kind is unknown or the folder already exists
    public static Path write(String kind, Slug slug, Path contentRoot) throws IOException {
        if (!kind.equals(KIND)) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(kind) + " is not a kind of content that you can create: write problem");
        }
        Path problems = contentRoot.resolve(ProblemCatalog.PROBLEMS);
        Path target = problems.resolve(slug.text());
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw alreadyThere(target);
        }
        Files.createDirectories(problems);
        // A hidden folder, so that a concurrent catalog read skips it.
        Path draft = problems.resolve("." + slug + ".new");
        delete(draft); // what an interrupted attempt left
        try {
            for (String file : FILES) {
                writeFile(draft, file);
            }
            Files.move(draft, target);
        } catch (FileAlreadyExistsException e) {
            throw alreadyThere(target);
        } finally {
            delete(draft);
        }
        return target;
    }

    private static IllegalArgumentException alreadyThere(Path target) {
        return new IllegalArgumentException(target + " is already there and is not overwritten: choose another slug");
    }

    private static void writeFile(Path folder, String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, TextResource.read(ProblemSkeleton.class, "skeleton/" + name));
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
