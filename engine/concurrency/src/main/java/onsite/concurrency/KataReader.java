package onsite.concurrency;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// Reads `content/threads/SLUG`, and reports every mistake with its file and line.
final class KataReader {
    private static final Pattern STARTER = Pattern.compile("(?ms)^```java\n(.*?)^```$");
    private static final Pattern ABOUT = Pattern.compile("(?://|#) (.*)\n");
    private static final String REFERENCE = "reference.";

    /// An optional file in a language's folder, with extra test programs written in that language.
    private static final String PROGRAMS = "programs.yaml";

    private static final Pattern STORY = Pattern.compile("(?m)^```story$");

    private KataReader() {}

    /// The contents of `kata.yaml`.
    private record KataFile(
            String name,
            List<String> aliases,
            Difficulty difficulty,
            List<String> topics,
            int minutes,
            String type,
            Optional<YamlValue> knownAs,
            List<TestProgramSpec> shortConstructor,
            Optional<KnownSignature.SimilarProblem> similarTo,
            Optional<YamlValue> promises,
            Optional<YamlValue> words,
            List<String> hints,
            List<TestProgramSpec> programs) {
        TestProgramSpec.Shared shared(String statement) {
            return new TestProgramSpec.Shared(
                    statement,
                    promises.map(value -> ViolatedGuaranteeFinder.read(value, statement))
                            .orElse(ViolatedGuaranteeFinder.NONE)
                            .withCrashes(statement),
                    words.map(OutputWordDescriptions::read).orElse(OutputWordDescriptions.NONE));
        }

        KnownSignature knownSignature(TestProgramSpec.Shared shared) {
            var names = new HashMap<String, String>();
            knownAs.flatMap(YamlValue::entries)
                    .orElse(Map.of())
                    .forEach((ours, theirs) -> theirs.text().ifPresent(name -> names.put(ours, name)));
            return new KnownSignature(
                    names, TestProgramSpec.programs(shortConstructor, Language.JAVA, shared), similarTo);
        }
    }

    /// The contents of a language's `programs.yaml`.
    private record ProgramsFile(List<TestProgramSpec> programs) {}

    private static YamlBinder binder(Diagnostics diagnostics, Path yaml) {
        return new YamlBinder(diagnostics.in(yaml))
                .key("type", "class")
                .defaultValue("aliases", List.of())
                .defaultValue("shortConstructor", List.of())
                .defaultValue("hints", List.of())
                .defaultValue("large", false)
                .defaultValue("except", List.of())
                .range("pick", 2, 3)
                .range("minutes", 5, 120)
                .example("threads", "{P: queue.put(\"A\"), C: queue.take()}")
                .check(TestProgramSpec.class, TestProgramSpec::check);
    }

    /// @return empty if the kata is invalid
    static Optional<Kata> read(Path path, Diagnostics diagnostics) {
        Path yaml = path.resolve("kata.yaml");
        Path markdown = path.resolve("statement.md");
        try {
            UntrustedFolder folder = UntrustedFolder.open(path);
            Optional<KataFile> file = binder(diagnostics, yaml).read(folder.read("kata.yaml"), KataFile.class);
            String statement = folder.read("statement.md");
            Matcher starter = STARTER.matcher(statement);
            if (!starter.find()) {
                diagnostics.add(markdown, 0, "the given code is missing: add a block that opens with ```java");
                return Optional.empty();
            }
            if (!STORY.matcher(statement).find()) {
                diagnostics.add(
                        markdown,
                        0,
                        "the story is missing: add a block that opens with ```story and tells what"
                                + " each thread does");
            }
            Map<String, String> given = folder.readAll("given");
            String reference = folder.folder("correct").read(REFERENCE + "java");
            List<Kata.Version> correct = versions(folder, "correct");
            List<Kata.Version> broken = versions(folder, "broken");
            if (file.isEmpty()) {
                return Optional.empty();
            }
            KataFile kata = file.get();
            TestProgramSpec.Shared shared = kata.shared(statement);
            var java = new Kata(
                    new Slug(path.getFileName().toString()),
                    Language.JAVA,
                    kata.name,
                    kata.aliases,
                    kata.difficulty,
                    kata.topics,
                    kata.minutes,
                    kata.type,
                    kata.knownSignature(shared),
                    TestProgramSpec.programs(kata.programs, Language.JAVA, shared),
                    statement,
                    kata.hints,
                    starter.group(1),
                    given,
                    reference,
                    correct,
                    broken,
                    List.of());
            return Optional.of(java.with(translations(java, kata.programs, shared, path, folder, diagnostics)));
        } catch (UnreadableFileException e) {
            diagnostics.add(path, e);
            return Optional.empty();
        }
    }

    private static List<Kata> translations(
            Kata java,
            List<TestProgramSpec> entries,
            TestProgramSpec.Shared shared,
            Path path,
            UntrustedFolder folder,
            Diagnostics diagnostics)
            throws UnreadableFileException {
        var translations = new ArrayList<Kata>();
        for (Language language : List.of(Language.PYTHON, Language.GO)) {
            if (folder.has(language.id())) {
                UntrustedFolder own = folder.folder(language.id());
                List<Kata.Program> common = TestProgramSpec.programs(entries, language, shared);
                var programs = new ArrayList<>(translated(common, language));
                if (own.has(PROGRAMS)) {
                    binder(diagnostics, path.resolve(language.id()).resolve(PROGRAMS))
                            .read(own.read(PROGRAMS), ProgramsFile.class)
                            .map(file -> TestProgramSpec.programs(file.programs, language, shared))
                            .ifPresent(programs::addAll);
                }
                translations.add(java.translated(language, programs, own));
            }
        }
        return translations;
    }

    static List<Kata.Program> translated(List<Kata.Program> java, Language language) {
        return language == Language.GO ? GoProgramTranslator.programs(java) : PythonProgramTranslator.programs(java);
    }

    static List<Kata.Version> versions(UntrustedFolder kata, String group) throws UnreadableFileException {
        var versions = new ArrayList<Kata.Version>();
        kata.readAll(group).forEach((name, source) -> {
            Matcher about = ABOUT.matcher(source);
            Kata.Version version = about.lookingAt()
                    ? new Kata.Version(about.group(1), source.substring(about.end()))
                    : new Kata.Version("", source);
            versions.add(name.startsWith(REFERENCE) ? 0 : versions.size(), version);
        });
        return versions;
    }
}
