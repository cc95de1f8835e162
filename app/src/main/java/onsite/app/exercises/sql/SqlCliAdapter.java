package onsite.app.exercises.sql;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.app.platform.context.CliAdapter;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.sql.Exhibit;
import onsite.sql.SqlExercise;

/// Adapts an SQL exercise to the terminal commands.
record SqlCliAdapter(SqlExercise exercise) implements CliAdapter {
    private static final String TASK = "TASK.md";

    @Override
    public ExerciseId id() {
        return exercise.id();
    }

    @Override
    public String name() {
        return exercise.settings().name();
    }

    @Override
    public Optional<Language> language() {
        return Optional.of(Language.SQL);
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        String example = exercise.shownExample().stream()
                .map(it -> it.kind() == Exhibit.Kind.NOTE
                        ? it.text()
                        : it.title() + ":\n\n" + it.plain().indent(4).stripTrailing())
                .collect(Collectors.joining("\n\n"));
        String tables = exercise.schema().sql().indent(4) + "\nThis is PostgreSQL. All IDs are positive.";
        String task = "# %s\n\n%s\n\n## Tables\n\n%s\n\n## Example\n\n%s\n"
                .formatted(name(), exercise.statement().strip(), tables, example);
        return new TreeMap<>(Map.of(Language.SQL.fileName(), exercise.starter(), TASK, task));
    }

    @Override
    public Path statement(int stage) {
        return Path.of(TASK);
    }
}
