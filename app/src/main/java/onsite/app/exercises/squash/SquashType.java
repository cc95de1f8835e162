package onsite.app.exercises.squash;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.LoadedContent;
import onsite.codebase.squash.BugSquash;
import onsite.codebase.squash.SquashCatalog;
import onsite.codebase.squash.SquashCheck;
import onsite.codebase.squash.SquashGrader;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Bug squashes: somebody else's program, and a user's bug report.
public final class SquashType implements ExerciseType<BugSquash> {
    private static final String NAME = "Bug squashes";
    private static final List<String> SEARCHED = List.of("bug squash", "debugging");

    @Override
    public Names names() {
        return new Names(BugSquash.KIND, SquashCatalog.FOLDER, NAME, "Bug squash");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.PRACTICAL.inChapters(
                each -> NAME + " in " + each.languages().getFirst().label(), List.of());
    }

    @Override
    public Loaded<BugSquash> read(Path content) {
        SquashCatalog read = SquashCatalog.read(content);
        return new Loaded<>(read.all(), read.diagnostics());
    }

    @Override
    public Slug slug(BugSquash squash) {
        return squash.slug();
    }

    @Override
    public ExerciseInfo describe(BugSquash squash, LoadedContent content) {
        BugSquash.About about = squash.about();
        return new ExerciseInfo(
                        squash.id(),
                        about.name(),
                        SEARCHED,
                        about.difficulty(),
                        "Bug squash in " + about.language().label(),
                        List.of(RoundType.DEBUGGING.id(), about.language().id()),
                        List.of(RoundType.DEBUGGING),
                        Duration.ofMinutes(about.minutes()),
                        Optional.empty(),
                        squash.report())
                .in(List.of(about.language()));
    }

    @Override
    public Verifier<BugSquash> verifier(Path content, SharedProgramRunner shared) {
        return (squash, _) -> {
            var check = new SquashCheck(squash, shared::runner);
            return new Found(check.mistakes(), List.of(check.contents()));
        };
    }

    @Override
    public Optional<EditorAdapter<BugSquash>> code() {
        return Optional.of(new SquashEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(BugSquash squash, int stage, SharedProgramRunner shared) {
        return Optional.of(new SquashGrader(squash, shared::runner));
    }

    @Override
    public Optional<InterviewAdapter<BugSquash>> interview() {
        return Optional.of(new SquashInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(RoundKind.builder("squash", names().kind(), RoundType.DEBUGGING, RoundLength.fixed(45))
                .menu(90, "Bug squash")
                .draw(new ExerciseDraw.ForRoundType())
                .measure(StandardMeasure.VERDICTS_WITH_REVEALING_HINTS)
                .overMcp()
                .build());
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return SquashCatalog.read(content, slug, new Diagnostics()).map(SquashCliAdapter::new);
    }
}
