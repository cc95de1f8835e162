package onsite.labs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.ExerciseFolders;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.program.LabSource;
import onsite.labs.rules.RulesRegistry;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.Story;

/// The labs loaded from a content folder, with diagnostics for the invalid ones.
///
/// @param labs the valid ones
public record LabCatalog(SortedMap<Slug, Lab> labs, List<Diagnostic> diagnostics) {
    public static final String FOLDER = "labs";
    static final String MEASURED = "measured.json";
    static final String ALTERNATIVES = "alternatives";

    public LabCatalog {
        labs = Collections.unmodifiableSortedMap(new TreeMap<>(labs));
        diagnostics = diagnostics.stream().sorted().toList();
    }

    private record About(
            String name,
            List<String> aliases,
            Difficulty difficulty,
            List<String> topics,
            int minutes,
            LabChapter chapter,
            int order,
            String type) {}

    /// Returns the labs in learning order: by chapter, then by [Lab#order], then by slug.
    public List<Lab> inOrder() {
        return labs.values().stream()
                .sorted(Comparator.comparing(Lab::chapter).thenComparingInt(Lab::order))
                .toList();
    }

    /// Reads every folder below `labs/`. An author's mistake becomes a diagnostic.
    public static LabCatalog read(Path contentRoot) {
        var diagnostics = new Diagnostics();
        SortedMap<Slug, Lab> labs = new ExerciseFolders(FOLDER, "lab", "like-counter")
                .read(contentRoot, diagnostics, (_, slug) -> new Reader(contentRoot, slug, diagnostics).read());
        return new LabCatalog(labs, diagnostics.all());
    }

    private static final class Reader {
        private final Path root;
        private final Slug slug;
        private final Diagnostics diagnostics;

        /// The file that's being read, below `root`.
        private Path current;

        Reader(Path root, Slug slug, Diagnostics diagnostics) {
            this.root = root;
            this.slug = slug;
            this.diagnostics = diagnostics;
            this.current = Path.of(FOLDER, slug.text());
        }

        Optional<Lab> read() {
            try {
                String yaml = text("lab.yaml");
                Optional<About> about = new YamlBinder(diagnostics.in(current))
                        .defaultValue("aliases", List.of())
                        .defaultValue("chapter", LabChapter.DISTRIBUTED_SYSTEMS)
                        .defaultValue("order", Integer.MAX_VALUE)
                        .range("minutes", 10, 300)
                        .read(yaml, About.class);
                return about.isEmpty() ? Optional.empty() : Optional.of(lab(about.get()));
            } catch (UnreadableFileException e) {
                diagnostics.add(current, e);
                return Optional.empty();
            }
        }

        private Lab lab(About about) throws UnreadableFileException {
            var starters = new EnumMap<Language, String>(Language.class);
            for (Language language : Language.CORE) {
                // A lab's languages are those of its starters. Broken versions are patches of the Python solution.
                String starter = "starter/" + LabSource.file(about.type(), language);
                if (language == Language.PYTHON || has(starter)) {
                    starters.put(language, text(starter));
                }
            }
            var stages = new ArrayList<>(List.of(stage(1, about.type(), starters.keySet())));
            while (has("stage-" + (stages.size() + 1))) {
                stages.add(stage(stages.size() + 1, about.type(), starters.keySet()));
            }
            return new Lab(
                    slug,
                    about.name(),
                    about.aliases(),
                    about.difficulty(),
                    about.topics(),
                    about.minutes(),
                    about.chapter(),
                    about.order(),
                    about.type(),
                    starters,
                    stages,
                    text("interview.md"),
                    text("editorial.md"));
        }

        private LabStage stage(int number, String type, Set<Language> languages) throws UnreadableFileException {
            String folder = "stage-" + number + "/";
            String statement = text(folder + "statement.md");
            if (!statement.startsWith("# ") || !statement.contains("\n")) {
                throw new UnreadableFileException(
                        1, "the first line is what the interviewer says, such as # “Now the servers crash.”");
            }
            LabRules rules = RulesRegistry.of(slug.text(), number)
                    .orElseThrow(() ->
                            new UnreadableFileException(0, "this lab has no rules: add them to RulesRegistry.java"));
            List<String> hints = Stream.of(text(folder + "hints.md").split("(?m)^\\d+\\. ", -1))
                    .map(String::strip)
                    .filter(hint -> !hint.isEmpty())
                    .toList();
            var solutions = new EnumMap<Language, LabSource>(Language.class);
            for (Language language : languages) {
                solutions.put(
                        language,
                        new LabSource(language, type, text(folder + "solution/" + LabSource.file(type, language))));
            }
            var broken = new ArrayList<LabStage.Broken>();
            for (String file : names(folder + "broken")) {
                if (!file.endsWith(".json")) {
                    broken.add(
                            broken(folder + "broken/", file, Objects.requireNonNull(solutions.get(Language.PYTHON))));
                }
            }
            int firstLine = statement.indexOf('\n');
            return new LabStage(
                    number,
                    statement.substring(2, firstLine).strip(),
                    statement.substring(firstLine).strip(),
                    hints,
                    rules,
                    solutions,
                    broken,
                    measured(folder + "solution/" + MEASURED),
                    alternatives(folder + ALTERNATIVES + "/", type));
        }

        private List<LabStage.Alternative> alternatives(String folder, String type) throws UnreadableFileException {
            var alternatives = new ArrayList<LabStage.Alternative>();
            for (String file : has(folder) ? names(folder) : List.<String>of()) {
                if (!file.endsWith(".json")) {
                    String text = text(folder + file);
                    var source = new LabSource(language(file, "an alternative"), type, text);
                    alternatives.add(new LabStage.Alternative(
                            file, about(text, "how it works"), source, measured(folder + LabStage.recordedFor(file))));
                }
            }
            return alternatives;
        }

        private static Language language(String file, String what) throws UnreadableFileException {
            return Language.ofFileName(file)
                    .filter(Language::isCore)
                    .orElseThrow(() -> new UnreadableFileException(0, what + " is in Java, Python or Go"));
        }

        private static String about(String code, String what) throws UnreadableFileException {
            String first = code.lines().findFirst().orElse("");
            if (!first.matches("(#|//+) \\S.*")) {
                throw new UnreadableFileException(1, "the first line is a comment that says " + what);
            }
            return first.substring(first.indexOf(' ') + 1);
        }

        private LabStage.Broken broken(String folder, String file, LabSource python) throws UnreadableFileException {
            String text = text(folder + file);
            Language language = language(file, "a broken version");
            String about = about(text, "what's wrong");
            String storyFile = folder + LabStage.recordedFor(file);
            try {
                return new LabStage.Broken(
                        file,
                        about,
                        new LabSource(language, python.type(), text, Optional.of(python.text())),
                        has(storyFile) ? Optional.of(Story.read(text(storyFile))) : Optional.empty());
            } catch (IllegalArgumentException e) {
                throw new UnreadableFileException(
                        0, "this isn't a story, so delete it and record it again: " + e.getMessage());
            }
        }

        private Map<String, Double> measured(String file) throws UnreadableFileException {
            var measured = new HashMap<String, Double>();
            try {
                Map<?, ?> all = has(file) ? JsonValues.read(text(file), Map.class) : Map.of();
                all.forEach(
                        (label, value) -> measured.put(String.valueOf(label), Double.valueOf(String.valueOf(value))));
            } catch (IllegalArgumentException _) {
                throw new UnreadableFileException(0, "these aren't measurements, so delete them and record them again");
            }
            return measured;
        }

        private boolean has(String file) {
            return root.resolve(FOLDER)
                    .resolve(slug.text())
                    .resolve(file)
                    .toFile()
                    .exists();
        }

        private String text(String file) throws UnreadableFileException {
            current = Path.of(FOLDER, slug.text(), file);
            return UntrustedFolder.open(root.resolve(FOLDER).resolve(slug.text()))
                    .read(file);
        }

        private List<String> names(String folder) throws UnreadableFileException {
            current = Path.of(FOLDER, slug.text(), folder);
            return UntrustedFolder.open(root.resolve(current)).names();
        }
    }
}
