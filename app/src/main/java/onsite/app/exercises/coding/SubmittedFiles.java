package onsite.app.exercises.coding;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.platform.command.SourceFile;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.TextFileDecoder;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.kattis.KattisPackage;

/// Reads a submission from the paths on the command line. A folder means the files in it.
///
/// @param named the value of `--lang`, or empty
record SubmittedFiles(List<Path> given, String named) {
    SubmittedFiles {
        given = List.copyOf(given);
    }

    /// For an exercise whose submissions can have several files.
    Submission to(ExerciseIdArgument exercise) {
        Set<String> extra = exercise.text().map(CliAdapter::extraFiles).orElse(Set.of());
        if (exercise.layout() == CliAdapter.Layout.PROGRAM
                && given.size() == 1
                && Files.isRegularFile(given.getFirst())) {
            // Naming one file submits its whole folder.
            return new SubmittedFiles(List.of(given.getFirst().toAbsolutePath().resolveSibling("")), named)
                    .to(exercise);
        }
        SortedMap<String, String> texts = exercise.layout() == CliAdapter.Layout.FOLDER
                ? project(exercise.text().orElseThrow())
                : texts(file -> isSource(file, Language::isCore) || extra.contains(name(file)));
        String first = texts.keySet().stream()
                .filter(name -> !extra.contains(name))
                .findFirst()
                .orElseThrow(() -> new BadInputException(
                        "There's no source code in Java, Python or Go in " + given.getFirst() + "."));
        Language language = SourceFile.language(Path.of(first), named);
        LanguageLookup.requireOffered(exercise.id(), language, BadInputException::new);
        return submission(exercise.id(), language, withValidNames(texts));
    }

    /// People name files after problems, such as `1115. Print FooBar Alternately.py`. No code can import such a file.
    private static SortedMap<String, String> withValidNames(SortedMap<String, String> texts) {
        var renamed = new TreeMap<>(texts);
        for (String name : texts.keySet()) {
            String valid = name.replaceAll("^[.-]|[^A-Za-z0-9_.-]+", "_");
            if (!renamed.containsKey(valid)) {
                renamed.put(valid, renamed.remove(name));
            }
        }
        return renamed;
    }

    /// The solution in a folder that has exactly one; otherwise the path itself. Files in the named language come
    /// first, then those in Java, Python or Go, so that a stray script doesn't count.
    static Path onlySource(Path path, String named) {
        if (!Files.isDirectory(path)) {
            return path;
        }
        Predicate<Language> isNamed = language -> !named.isEmpty()
                && !named.equals(Language.SQL.id())
                && language == LanguageLookup.named(named, BadInputException::new);
        List<Path> sources = Stream.<Predicate<Language>>of(isNamed, Language::isCore, _ -> true)
                .map(wanted -> inside(
                        path, file -> isSource(file, wanted) && !IdeProject.BESIDE_SOLUTION.contains(name(file))))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> inside(path, file -> name(file).endsWith(".sql")));
        return sources.size() == 1 ? sources.getFirst() : path;
    }

    private static boolean isSource(Path file, Predicate<Language> wanted) {
        return LanguageLookup.ofFileName(name(file)).filter(wanted).isPresent() && !isLeftBehind(name(file));
    }

    /// For a Kattis package, whose submissions may include files of any kind.
    Submission to(KattisPackage pack) {
        SortedMap<String, String> texts = texts(file -> !isLeftBehind(name(file)));
        return submission(ExerciseId.problem(pack.slug()), languageFor(texts), texts);
    }

    private static Submission submission(ExerciseId exercise, Language language, SortedMap<String, String> texts) {
        try {
            return new Submission(exercise, language, texts, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw new BadInputException(e.getMessage() + ".", e);
        }
    }

    /// Reads folders with their subfolders, in the language of the source file that's nearest to the top.
    private SortedMap<String, String> project(CliAdapter exercise) {
        Map<Path, String> found = new LinkedHashMap<>();
        Set<String> handout = new HashSet<>();
        for (Path path : given) {
            Path top = path.toAbsolutePath().normalize();
            List<Path> sources = Files.isDirectory(top) ? ProjectFolder.sources(top) : List.of();
            if (!Files.isDirectory(top)) {
                found.put(top, text(SourceFile.read(path)));
            } else if (!sources.isEmpty()) {
                Language language = SourceFile.language(sources.getFirst(), named);
                if (exercise.language().filter(only -> only != language).isEmpty() && language.isCore()) {
                    handout.addAll(exercise.handout(language, exercise.stages()).keySet());
                }
                List<Path> wanted = sources.stream()
                        .filter(file -> isSource(file, language::equals))
                        .toList();
                found.putAll(ProjectFolder.read(
                        top, wanted.isEmpty() ? sources : wanted, handout, file -> text(SourceFile.read(file))));
            }
        }
        return found.isEmpty() ? new TreeMap<>() : byName(found, ProjectFolder.names(found, handout), handout);
    }

    /// @param handout the interviewer's files, of which a project may have a second copy
    private static SortedMap<String, String> byName(
            Map<Path, String> texts, Map<Path, String> names, Set<String> handout) {
        var byName = new TreeMap<String, String>();
        texts.forEach((file, text) -> {
            String name = names.getOrDefault(file, name(file));
            if (byName.put(name, text) != null && !handout.contains(name)) {
                throw new BadInputException(
                        "Two files are called " + name + ". Rename one, because Onsite merges your folders.");
            }
        });
        return byName;
    }

    /// @param choice filters the files of a folder
    private SortedMap<String, String> texts(Predicate<Path> choice) {
        var texts = new TreeMap<String, String>();
        for (Path path : given) {
            for (Path file : Files.isDirectory(path) ? inside(path, choice) : List.of(path)) {
                if (texts.put(name(file), text(SourceFile.read(file))) != null) {
                    throw new BadInputException("Two files are called " + name(file) + ".");
                }
            }
        }
        return texts;
    }

    private static List<Path> inside(Path folder, Predicate<Path> choice) {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> kept = files.filter(choice).sorted().toList();
            for (Path each : kept) {
                if (Files.isDirectory(each)) {
                    throw new BadInputException(each
                            + " is a folder. Move its files into the folder of the submission, because"
                            + " Onsite doesn't read subfolders.");
                }
            }
            return kept;
        } catch (IOException e) {
            throw new BadInputException(folder + " can't be read: " + e.getMessage() + ".", e);
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /// Whether a file is hidden, or is Python's bytecode cache.
    private static boolean isLeftBehind(String name) {
        return name.startsWith(".") || name.equals("__pycache__");
    }

    private static String text(SourceFile file) {
        try {
            return TextFileDecoder.utf8(file.bytes());
        } catch (CharacterCodingException e) {
            throw new BadInputException(file.path() + " is binary: a submission is text in UTF-8.", e);
        }
    }

    private Language languageFor(Map<String, String> files) {
        if (!named.isEmpty()) {
            Language language = LanguageLookup.named(named, BadInputException::new);
            if (!language.isCore()) {
                throw new BadInputException(
                        "For Kattis packages, Onsite supports Java, Python and Go, but not " + language.label() + ".");
            }
            return language;
        }
        List<Language> languages = files.keySet().stream()
                .flatMap(name -> KattisPackage.languageOf(name).stream())
                .distinct()
                .toList();
        if (languages.isEmpty()) {
            files.keySet().forEach(SubmittedFiles::requireSupported);
        }
        if (languages.size() != 1) {
            throw new BadInputException("The language of "
                    + String.join(", ", files.keySet())
                    + " is unclear. Rename the files to end in .java, .py or .go, or add"
                    + " --lang.");
        }
        return languages.getFirst();
    }

    private static void requireSupported(String name) {
        KattisPackage.unsupportedLanguageOf(name).ifPresent(language -> {
            throw new BadInputException(
                    name + " is in " + language + ". For Kattis packages, Onsite supports Java, Python and Go.");
        });
    }
}
