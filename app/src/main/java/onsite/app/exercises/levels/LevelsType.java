package onsite.app.exercises.levels;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.Editorial;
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
import onsite.catalog.LevelTask;
import onsite.catalog.LevelTaskReader;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.judge.ProblemGrader;
import onsite.judge.verify.LevelTaskCheck;
import onsite.judge.verify.PackageReport;

/// Tasks in which one class gains methods from level to level.
public final class LevelsType implements ExerciseType<LevelTask> {
    private static final String NAME = "Tasks with levels";

    /// Other names that people search for.
    private static final List<String> SEARCHED = List.of("levels", "progressive", "multi-part", "online assessment");

    @Override
    public Names names() {
        return new Names(ExerciseRegistry.LEVELS, LevelTaskReader.FOLDER, NAME, "Task with levels");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.PRACTICAL;
    }

    @Override
    public Loaded<LevelTask> read(Path content) {
        var diagnostics = new Diagnostics();
        return new Loaded<>(LevelTaskReader.readAll(content, _ -> true, diagnostics), diagnostics.all());
    }

    @Override
    public Slug slug(LevelTask task) {
        return task.slug();
    }

    static ExerciseId id(LevelTask task) {
        return new ExerciseId(ExerciseRegistry.LEVELS, task.slug());
    }

    /// Its text is only the first paragraph, so that neither search nor an interviewer gives later levels away.
    @Override
    public ExerciseInfo describe(LevelTask task, LoadedContent content) {
        Problem first = task.level(1).problem();
        return new ExerciseInfo(
                        id(task),
                        first.name(),
                        Stream.concat(first.aliases().stream(), SEARCHED.stream())
                                .toList(),
                        first.difficulty(),
                        NAME,
                        first.topics(),
                        List.of(RoundType.LEVELS),
                        Duration.ofMinutes(task.levels().stream()
                                .mapToInt(LevelTask.Level::minutes)
                                .sum()),
                        Optional.empty(),
                        first.statement().split("\\R\\R", 2)[0].replace("`", ""))
                .in(Language.PROGRAMMING);
    }

    @Override
    public Verifier<LevelTask> verifier(Path content, SharedProgramRunner shared) {
        return (task, depth) -> {
            try {
                Editorial.of(task.whole());
            } catch (IllegalArgumentException e) {
                return new Found(List.of("editorial.md: " + e.getMessage()), List.of());
            }
            PackageReport report = new LevelTaskCheck(shared.judge()).check(task, depth);
            var facts = new ArrayList<>(List.of(report.tests() + " tests", report.submissions() + " submissions"));
            report.mutants().ifPresent(it -> facts.add(it.killed() + " of " + it.made() + " mutants killed"));
            return new Found(report.faults(), facts);
        };
    }

    @Override
    public Optional<EditorAdapter<LevelTask>> code() {
        return Optional.of(new LevelsEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(LevelTask task, int stage, SharedProgramRunner shared) {
        return Optional.of(new ProblemGrader(task.level(stage).problem(), shared::judge));
    }

    @Override
    public Optional<InterviewAdapter<LevelTask>> interview() {
        return Optional.of(new LevelsInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(RoundKind.builder("levels", names().kind(), RoundType.LEVELS, RoundLength.ofExercise("90 min"))
                .menu(20, "Coding in levels")
                .measure(StandardMeasure.STAGES)
                .overMcp()
                .build());
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return LevelTaskReader.readAll(content, slug::equals, new Diagnostics()).stream()
                .findFirst()
                .map(LevelsCliAdapter::new);
    }
}
