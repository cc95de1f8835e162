package onsite.sql;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

    private static final String SETTINGS = "exercise.yaml";
    private static final String CASES = "cases.md";

    private record Equivalent(String mutant, String reason) {}

    private SqlCatalog() {}

    /// The valid ones, in learning order.
    public static List<SqlExercise> read(Path content, Diagnostics diagnostics) {
        return ExerciseFolderReader.readAll(content, FOLDER, diagnostics, slug -> read(content, slug, diagnostics))
                .stream()
                .sorted(Comparator.comparing(exercise -> exercise.settings().order()))
                .toList();
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<SqlExercise> read(Path content, Slug slug, Diagnostics diagnostics) {
        Path shown = Path.of(FOLDER, slug.text());
        return new ExerciseFolderReader(content, shown, diagnostics).read(reader -> {
            try {
                return parse(slug, reader, UntrustedFolder.open(content.resolve(shown)));
            } catch (IllegalArgumentException e) {
                reader.mistake(0, String.valueOf(e.getMessage()));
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
        Optional<Settings> settings = binder.read(reader.text(SETTINGS), Settings.class);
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
        List<WrittenCase> cases = WrittenCase.parseAll(reader.text(CASES), schema);
        List<Equivalent> equivalent = folder.has("mutants.yaml")
                ? new YamlBinder(reader::mistake).readList(reader.text("mutants.yaml"), Equivalent.class)
                : List.of();
        var exercise = new SqlExercise(
                slug,
                settings.get(),
                reader.text("statement.md"),
                reader.text("editorial.md"),
                schema,
                cases,
                files,
                submissions(folder.folder("submissions")),
                equivalent.stream().map(Equivalent::mutant).toList());
        requireComplete(exercise, reader);
        var _ = exercise.shownEditorial(); // refuses one that names a missing file
        return Optional.of(exercise);
    }

    private static SortedMap<String, String> submissions(UntrustedFolder folder) throws UnreadableFileException {
        var submissions = new TreeMap<String, String>();
        for (String verdict : folder.names()) {
            if (!SqlExercise.FOLDERS.containsKey(verdict)) {
                throw new IllegalArgumentException(
                        "submissions/" + verdict + " must be accepted, wrong_answer or too_much_work");
            }
            folder.readAll(verdict).forEach((name, text) -> submissions.put(verdict + "/" + name, text));
        }
        return submissions;
    }

    private static void requireComplete(SqlExercise exercise, ExerciseFolderReader reader) {
        Settings settings = exercise.settings();
        boolean reads = settings.kind() == Kind.QUERY || settings.kind() == Kind.SPEED;
        List<String> needed = switch (settings.kind()) {
            case QUERY -> List.of();
            case SPEED -> List.of("starter.sql", "large.sql", "writes.sql");
            case SCHEMA -> List.of("starter.sql", "example.sql");
            case RACE -> List.of("starter.sql");
        };
        needed.stream()
                .filter(name -> exercise.file(name).isBlank())
                .forEach(name -> reader.mistake(name, 0, "this kind of exercise needs this file: write it"));
        if (Script.of(exercise.reference()).misfit(settings.kind()).isPresent()) {
            reader.mistake(
                    "submissions/" + SqlExercise.REFERENCE, 0, "the reference is missing, or has the wrong form");
        }
        if (exercise.cases().isEmpty() || (reads && exercise.example().result().isEmpty())) {
            reader.mistake(CASES, 0, "the first case is the example: write it, with ## result for a query");
        }
        exercise.cases().stream()
                .filter(it -> !it.database()
                        .parameters()
                        .keySet()
                        .equals(settings.parameters().keySet()))
                .forEach(it -> reader.mistake(
                        CASES,
                        0,
                        it.title() + " must set " + settings.parameters().keySet()));
        var drawn = new ArrayList<>(reads ? settings.parameters().keySet() : List.<String>of());
        settings.steps()
                .values()
                .forEach(step -> drawn.addAll(Statement.split(step).getFirst().parameters()));
        drawn.stream()
                .distinct()
                .filter(name -> exercise.values(name).isEmpty())
                .forEach(name -> reader.mistake(SETTINGS, 0, "values has nothing for " + name + ": add a list"));
        exercise.schema()
                .tables()
                .forEach(table -> table.names().forEach(name -> drawn.add(table.name() + "." + name)));
        settings.values().keySet().stream()
                .filter(name -> !drawn.contains(name))
                .forEach(name -> reader.mistake(SETTINGS, 0, name + " is neither a parameter nor a table.column"));
        if ((settings.kind() == Kind.SPEED && settings.calls().isEmpty())
                || settings.calls().values().stream()
                        .anyMatch(it -> it.size() != settings.parameters().size())) {
            reader.mistake(SETTINGS, 0, "calls must give a value for each parameter, in their order");
        }
        if ((!reads && settings.observe().isEmpty())
                || (settings.kind() == Kind.SCHEMA && settings.steps().isEmpty())) {
            reader.mistake(SETTINGS, 0, "a race needs observe, and a schema needs observe and steps");
        }
    }
}
