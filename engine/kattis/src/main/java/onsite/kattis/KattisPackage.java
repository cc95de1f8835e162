package onsite.kattis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// A problem package in the Kattis format.
public final class KattisPackage {
    private final Slug slug;
    private final Contents contents;

    KattisPackage(Slug slug, Contents contents) {
        this.slug = slug;
        this.contents = contents;
    }

    /// The parsed package.
    ///
    /// @param minimizes whether a lower score is better
    /// @param languages that submissions may be written in
    /// @param validators custom output validators; empty for the default one
    /// @param included files that are added to every submission in a language
    /// @param invalidInputs that some input validator has to reject
    /// @param version changes whenever a file of the package does
    record Contents(
            String name,
            FormatVersion format,
            boolean scoring,
            boolean minimizes,
            boolean interactive,
            KattisLimits limits,
            Set<Language> languages,
            PackageConstants constants,
            List<ProgramSource> validators,
            List<ProgramSource> inputValidators,
            Map<Language, SortedMap<String, String>> included,
            TestTreeNode.Group tests,
            List<OutputSample> outputs,
            List<KattisTestCase> invalidInputs,
            List<KattisSubmission> submissions,
            String version) {}

    /// An output that the validator has to accept or to reject.
    record OutputSample(KattisTestCase test, Path output, boolean valid) {}

    /// Whether the folder looks like a package of this format rather than one of Onsite's own.
    public static boolean isOne(Path folder) {
        return Files.isRegularFile(folder.resolve("problem.yaml"))
                && !Files.exists(folder.resolve("Tests.java"))
                && (Files.isDirectory(folder.resolve("data"))
                        || Files.isDirectory(folder.resolve("problem_statement"))
                        || Files.isDirectory(folder.resolve("statement")));
    }

    /// Reads a package from any folder. Never throws on bad content.
    public static KattisReadResult read(Path folder) {
        return new KattisReader(folder).read();
    }

    /// The language of a submission's file by its name.
    public static Optional<Language> languageOf(String fileName) {
        return ProgramSource.ofName(fileName)
                .flatMap(found -> found instanceof ProgramSource.SourceLanguage.Known(Language language)
                        ? Optional.of(language)
                        : Optional.empty());
    }

    /// The display name of a file's language, if it's one that Onsite doesn't judge.
    public static Optional<String> unsupportedLanguageOf(String fileName) {
        return ProgramSource.ofName(fileName)
                .filter(found -> !(found instanceof ProgramSource.SourceLanguage.Known))
                .map(ProgramSource.SourceLanguage::label);
    }

    /// The folder's name as a slug.
    public Slug slug() {
        return slug;
    }

    public String name() {
        return contents.name();
    }

    public boolean isInteractive() {
        return contents.interactive();
    }

    public boolean isScoring() {
        return contents.scoring();
    }

    public int testsTotal() {
        return (int) contents.tests().tests().count();
    }

    Contents contents() {
        return contents;
    }

    static Slug slugOf(Path folder) {
        String name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        String words = name.toLowerCase(java.util.Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-+|-+$", "");
        String cut = words.substring(0, Math.min(60, words.length())).replaceAll("-+$", "");
        return Slug.isSlug(cut) ? new Slug(cut) : new Slug("package");
    }
}
