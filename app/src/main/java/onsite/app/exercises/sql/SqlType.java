package onsite.app.exercises.sql;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.Toolchain;
import onsite.sql.SqlCatalog;
import onsite.sql.SqlCheck;
import onsite.sql.SqlExercise;
import onsite.sql.SqlGrader;

/// SQL exercises: queries, indexes, schemas and transactions, on a real PostgreSQL.
public final class SqlType implements ExerciseType<SqlExercise> {
    private static final String NAME = "SQL";
    private static final List<String> CHAPTERS = List.of(
            "Essentials",
            "Filter and join",
            "Group",
            "Rank and compare rows",
            "Sequences and graphs",
            "Make it fast",
            "Design the schema",
            "Two transactions");

    @Override
    public Names names() {
        return new Names(SqlExercise.KIND, SqlCatalog.FOLDER, NAME, NAME);
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.of(
                        NAME,
                        13,
                        ExerciseRegistry.list(SqlExercise.KIND),
                        "Write queries, indexes, schemas and transactions for a real PostgreSQL.")
                .inChapters(ExerciseInfo::group, CHAPTERS)
                .sorted((_, _) -> 0)
                .alsoCalled("PostgreSQL", "MySQL");
    }

    @Override
    public Loaded<SqlExercise> read(Path content) {
        var diagnostics = new Diagnostics();
        var exercises = new ArrayList<>(SqlCatalog.read(content, diagnostics));
        exercises.sort(Comparator.comparing(it -> !it.settings().starred()));
        return new Loaded<>(exercises, diagnostics.all());
    }

    @Override
    public Slug slug(SqlExercise exercise) {
        return exercise.slug();
    }

    @Override
    public ExerciseInfo describe(SqlExercise exercise, LoadedContent content) {
        SqlExercise.Settings settings = exercise.settings();
        var aliases = new ArrayList<>(settings.aliases());
        aliases.addAll(List.of("sql", settings.chapter()));
        List<String> topics = switch (settings.kind()) {
            case QUERY, SCHEMA -> List.of("sql");
            case SPEED -> List.of("query-plans", "indexes", "sql");
            case RACE -> List.of("isolation", "transactions", "sql");
        };
        return new ExerciseInfo(
                        exercise.id(),
                        settings.name(),
                        aliases,
                        settings.difficulty(),
                        settings.starred() ? CHAPTERS.getFirst() : settings.chapter(),
                        topics,
                        List.of(RoundType.DOMAIN),
                        Duration.ofMinutes(settings.minutes()),
                        Optional.empty(),
                        exercise.statement())
                .in(List.of(Language.SQL));
    }

    @Override
    public Verifier<SqlExercise> verifier(Path content, SharedProgramRunner shared) {
        return (exercise, depth) -> {
            Toolchain postgres = shared.runner().toolchain(Language.SQL);
            if (!postgres.isPresent()) {
                List<String> why = List.of("not checked, because " + postgres.advice());
                return new Found(List.of(), why, why);
            }
            return new Found(
                    new SqlCheck(exercise, shared.runner()).mistakes(depth),
                    List.of(HumanFormat.count(exercise.submissions().size(), "submission")));
        };
    }

    @Override
    public Optional<EditorAdapter<SqlExercise>> code() {
        return Optional.of(new SqlEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(SqlExercise exercise, int stage, SharedProgramRunner shared) {
        return Optional.of(new SqlGrader(exercise, shared::runner));
    }

    @Override
    public Optional<InterviewAdapter<SqlExercise>> interview() {
        return Optional.of(new SqlInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(
                RoundKind.builder("sql", names().kind(), RoundType.DOMAIN, RoundLength.ofExercise("up to 30 min"))
                        .menu(40, "SQL")
                        .measure(StandardMeasure.VERDICTS_WITH_REVEALING_HINTS)
                        .overMcp()
                        .build());
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return SqlCatalog.read(content, slug, new Diagnostics()).map(SqlCliAdapter::new);
    }
}
