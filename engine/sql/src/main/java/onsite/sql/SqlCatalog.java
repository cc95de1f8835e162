package onsite.sql;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import onsite.codebase.ExerciseFolderReader;
import onsite.exercise.Slug;
import onsite.sql.SqlExercise.Kind;
import onsite.sql.SqlExercise.Settings;

/// Loads SQL exercises from a content folder.
public final class SqlCatalog {
    public static final String FOLDER = "sql";

    private record Equivalent(String mutant, String reason) {}

    private SqlCatalog() {}

    /// The valid ones, in learning order.
    public static List<SqlExercise> read(Path content, Diagnostics diagnostics) {
        return ExerciseFolderReader.readAll(content, FOLDER, diagnostics, slug -> read(content, slug, diagnostics))
                .stream()
                .sorted(Comparator.comparingInt(exercise -> exercise.settings().order()))
                .toList();
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<SqlExercise> read(Path content, Slug slug, Diagnostics diagnostics) {
        Path shown = Path.of(FOLDER, slug.text());
        return new ExerciseFolderReader(content, shown, diagnostics).read(reader -> {
            try {
                return parse(slug, reader, UntrustedFolder.open(content.resolve(shown)));
            } catch (IllegalArgumentException e) {
                reader.mistake("", 0, String.valueOf(e.getMessage()));
                return Optional.empty();
            }
        });
    }

    private static Optional<SqlExercise> parse(Slug slug, ExerciseFolderReader reader, UntrustedFolder folder)
            throws UnreadableFileException {
        var binder = new YamlBinder(reader::mistake).range("minutes", 5, 60).parser(Value.class, Value::parse);
        List.of("parameters", "values", "calls", "steps", "nonsense", "rules")
                .forEach(key -> binder.defaultValue(key, Map.of()));
        List.of("aliases", "held").forEach(key -> binder.defaultValue(key, List.of()));
        binder.defaultValue("starred", false).defaultValue("ordered", false).defaultValue("observe", "");
        Optional<Settings> settings = binder.read(reader.text("exercise.yaml"), Settings.class);
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        var files = new TreeMap<String, String>();
        for (String name : folder.names()) {
            if (name.endsWith(".sql")) {
                files.put(name, reader.text(name));
            }
        }
        Schema schema = Schema.parse(reader.text("schema.sql"));
        List<WrittenCase> cases = WrittenCase.parseAll(reader.text("cases.md"), schema);
        List<Equivalent> equivalent = folder.has("mutants.yaml")
                ? new YamlBinder(reader::mistake).readList(reader.text("mutants.yaml"), Equivalent.class)
                : List.of();
        SortedMap<String, String> submissions = submissions(folder.folder("submissions"));
        var exercise = new SqlExercise(
                slug,
                settings.get(),
                reader.text("statement.md"),
                withSolutions(reader.text("editorial.md"), submissions),
                schema,
                cases,
                files,
                submissions,
                equivalent.stream().map(Equivalent::mutant).toList());
        requireComplete(exercise);
        return Optional.of(exercise);
    }

    private static SortedMap<String, String> submissions(UntrustedFolder folder) throws UnreadableFileException {
        var submissions = new TreeMap<String, String>();
        for (String verdict : folder.names()) {
            require(
                    SqlExercise.FOLDERS.containsKey(verdict),
                    verdict + " isn't a verdict: use accepted, wrong_answer or too_much_work");
            folder.readAll(verdict).forEach((name, text) -> submissions.put(verdict + "/" + name, text));
        }
        return submissions;
    }

    /// Puts the code of an accepted submission in place of each `solutions` block.
    private static String withSolutions(String editorial, Map<String, String> submissions) {
        return Pattern.compile("```solutions\\s+(\\S+)\\s+```")
                .matcher(editorial)
                .replaceAll(block -> {
                    String code = submissions.getOrDefault("accepted/" + block.group(1), "");
                    require(
                            !code.isEmpty(),
                            "editorial.md names " + block.group(1) + ", which isn't in submissions/accepted");
                    return Matcher.quoteReplacement("```sql\n" + code.strip() + "\n```");
                });
    }

    private static void requireComplete(SqlExercise exercise) {
        Settings settings = exercise.settings();
        Kind kind = settings.kind();
        Set<String> parameters = settings.parameters().keySet();
        boolean reads = kind == Kind.QUERY || kind == Kind.SPEED;
        List<String> needed = switch (kind) {
            case QUERY -> List.of();
            case SPEED -> List.of("starter.sql", "large.sql", "writes.sql");
            case SCHEMA -> List.of("starter.sql", "example.sql");
            case RACE -> List.of("starter.sql");
        };
        needed.forEach(name -> require(!exercise.file(name).isBlank(), name + " is missing: write it"));
        require(!Script.of(exercise.reference()).statements().isEmpty(), SqlExercise.REFERENCE + " is missing");
        require(!exercise.cases().isEmpty(), "cases.md is empty: start with # Example");
        require(!reads || exercise.example().result().isPresent(), "the example needs a ## result");
        for (WrittenCase each : exercise.cases()) {
            require(each.second().keySet().equals(parameters), each.title() + " must set " + parameters);
        }
        require(reads || !settings.observe().isEmpty(), "observe is missing: write a query for the state");
        require(kind != Kind.SCHEMA || !settings.steps().isEmpty(), "steps is missing: write some statements");
        require(kind != Kind.SPEED || !settings.calls().isEmpty(), "calls is missing: write one");
        settings.calls()
                .forEach((name, values) ->
                        require(values.size() == parameters.size(), name + " must set " + parameters));
        var drawn = new ArrayList<>(reads ? parameters : List.<String>of());
        for (String step : settings.steps().values()) {
            drawn.addAll(Statement.split(step).getFirst().parameters());
        }
        drawn.forEach(name -> require(!exercise.values(name).isEmpty(), "values has no list for " + name));
        for (Schema.Table table : exercise.schema().tables()) {
            table.names().forEach(name -> drawn.add(table.name() + "." + name));
        }
        for (String name : settings.values().keySet()) {
            require(drawn.contains(name), name + " in values is neither a parameter nor a table.column");
        }
    }

    /// @throws IllegalArgumentException with the sentence, which is for the author
    static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException(sentence);
        }
    }
}
