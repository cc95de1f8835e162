package onsite.integration;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.yaml.YamlBinder;
import onsite.codebase.Codebase;
import onsite.codebase.ExerciseFolderReader;
import onsite.codebase.LinePatch;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.integration.IntegrationExercise.About;
import onsite.integration.IntegrationExercise.Part;
import onsite.integration.IntegrationExercise.Version;
import onsite.integration.rules.IntegrationRules;
import onsite.integration.scenario.RulesFactory;
import onsite.runner.language.Jars;

/// Loads integration exercises from a content folder.
public final class IntegrationCatalog {
    public static final String FOLDER = "integration";

    /// Every Java program gets this file, because the JDK has no JSON.
    public static final String JSON_FILE = "Json.java";

    private static final Pattern VERSION = Pattern.compile("=== (?:right|part ([1-9]), ([a-z-]+)): (.+)\\n(?s:(.*))");

    private IntegrationCatalog() {}

    /// The valid ones, sorted by slug.
    public static List<IntegrationExercise> read(Path content, Diagnostics diagnostics) {
        return ExerciseFolderReader.readAll(content, FOLDER, diagnostics, slug -> read(content, slug, diagnostics));
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<IntegrationExercise> read(Path content, Slug slug, Diagnostics diagnostics) {
        return new ExerciseFolderReader(content, Path.of(FOLDER, slug.text()), diagnostics)
                .read(files -> parse(slug, files));
    }

    private static Optional<IntegrationExercise> parse(Slug slug, ExerciseFolderReader files)
            throws UnreadableFileException {
        Optional<About> about =
                new YamlBinder(files::mistake).range("minutes", 5, 60).read(files.text("exercise.yaml"), About.class);
        Optional<RulesFactory<?>> rules = IntegrationRules.of(
                about.flatMap(About::rules).filter(Slug::isSlug).map(Slug::new).orElse(slug));
        if (rules.isEmpty()) {
            files.mistake(0, "there are no rules for " + slug + ": add them to IntegrationRules");
        }
        if (about.isEmpty() || rules.isEmpty()) {
            return Optional.empty();
        }
        var parts = new ArrayList<Part>();
        for (IntegrationExercise.Plan plan : about.get().parts()) {
            String[] text = files.text("part-" + (parts.size() + 1) + ".md").split("\n", 2);
            if (text.length < 2 || !text[0].startsWith("# ")) {
                files.mistake(1, "the part has no title: start with # and what the interviewer says");
                return Optional.empty();
            }
            parts.add(new Part(text[0].substring(2), text[1].strip(), plan));
        }
        Map<Language, Codebase> solutions = programs(files, "solution");
        return Optional.of(new IntegrationExercise(
                slug,
                about.get(),
                parts,
                files.text("api.md"),
                files.text("solution.md"),
                programs(files, "starter"),
                solutions,
                versions(files, Objects.requireNonNull(solutions.get(Language.PYTHON)), parts.size()),
                rules.get()));
    }

    private static Map<Language, Codebase> programs(ExerciseFolderReader files, String folder)
            throws UnreadableFileException {
        var programs = new EnumMap<Language, Codebase>(Language.class);
        for (Language language : Language.CORE) {
            SortedMap<String, String> sources = files.program(folder, language).sources();
            if (sources.isEmpty()) {
                files.mistake(0, "there is no ." + language.extension() + " file: write one");
            } else if (language == Language.JAVA) {
                sources.put(JSON_FILE, Jars.resource("/onsite/integration/" + JSON_FILE + ".txt"));
            }
            programs.put(language, new Codebase(language, sources));
        }
        return programs;
    }

    private static List<Version> versions(ExerciseFolderReader files, Codebase solution, int parts)
            throws UnreadableFileException {
        var versions = new ArrayList<Version>();
        int line = 1;
        for (String text : files.text("versions.txt").split("(?m)^(?====)", -1)) {
            Matcher head = VERSION.matcher(text);
            int part = head.matches() && head.group(1) != null ? Integer.parseInt(head.group(1)) : 0;
            try {
                if (!head.matches() || part > parts) {
                    files.mistake(line, "write === right: … or === part 1, RULE: …, with a part up to " + parts);
                } else {
                    Codebase edited = solution.with(LinePatch.parse(head.group(4)));
                    versions.add(new Version(part, part == 0 ? "" : head.group(2), head.group(3), edited));
                }
            } catch (IllegalArgumentException e) {
                files.mistake(line, String.valueOf(e.getMessage()));
            }
            line += (int) text.lines().count();
        }
        return versions;
    }
}
