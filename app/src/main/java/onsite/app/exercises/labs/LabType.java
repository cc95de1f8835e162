package onsite.app.exercises.labs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.JudgingListener;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import onsite.labs.LabChapter;
import onsite.labs.LabCheck;
import onsite.labs.LabGrader;
import onsite.labs.LabStage;
import onsite.runner.ExecutionSlot;

/// Labs: a class that runs as several servers in a simulator.
public final class LabType implements ExerciseType<Lab> {
    @Override
    public Names names() {
        return new Names(ExerciseRegistry.LAB, LabCatalog.FOLDER, "Labs", "Lab");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.of(
                        "Distributed systems",
                        40,
                        ExerciseRegistry.list(ExerciseRegistry.LAB),
                        "Build servers that survive crashes and lost messages.")
                .alsoCalled("Labs")
                .inChapters(
                        ExerciseInfo::group,
                        Stream.of(LabChapter.values()).map(LabChapter::title).toList())
                .sorted((_, _) -> 0); // labs are read in learning order
    }

    @Override
    public Loaded<Lab> read(Path content) {
        LabCatalog read = LabCatalog.read(content);
        return new Loaded<>(read.inOrder(), read.diagnostics());
    }

    @Override
    public Slug slug(Lab lab) {
        return lab.slug();
    }

    @Override
    public ExerciseInfo describe(Lab lab, LoadedContent content) {
        LabStage first = lab.stages().getFirst();
        LabChapter chapter = lab.chapter();
        return new ExerciseInfo(
                        id(lab),
                        lab.name(),
                        lab.aliases(),
                        lab.difficulty(),
                        chapter.title(),
                        Stream.concat(Stream.of(chapter.theme()), lab.topics().stream())
                                .distinct()
                                .toList(),
                        List.of(RoundType.DOMAIN),
                        Duration.ofMinutes(lab.minutes()),
                        Optional.empty(),
                        first.title() + "\n\n" + ("\n" + first.statement()).split("\n(## |```)", 2)[0].strip())
                .in(lab.languages());
    }

    @Override
    public Verifier<Lab> verifier(Path content, SharedProgramRunner shared) {
        return (lab, depth) -> {
            try (ExecutionSlot slot = shared.runner().acquire(JudgingListener.NONE)) {
                var check = new LabCheck(slot, lab);
                return new Found(check.mistakes(depth), List.of(check.contents()));
            }
        };
    }

    @Override
    public Optional<EditorAdapter<Lab>> code() {
        return Optional.of(new LabEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(Lab lab, int stage, SharedProgramRunner shared) {
        return Optional.of(new LabGrader(lab, lab.stages().get(stage - 1), shared::runner));
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return Files.isDirectory(folder(content, slug))
                ? Optional.ofNullable(LabCatalog.read(content).labs().get(slug))
                        .map(lab -> new LabCliAdapter(lab, content))
                : Optional.empty();
    }

    @Override
    public Optional<InterviewAdapter<Lab>> interview() {
        return Optional.of(new LabInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        int minutesMax = 75;
        return List.of(RoundKind.builder(
                        "lab", names().kind(), RoundType.DOMAIN, RoundLength.ofExercise("up to " + minutesMax + " min"))
                .menu(110, "Distributed systems")
                .draw(new ExerciseDraw.OfKind(lab -> lab.minutes() <= minutesMax))
                .overMcp()
                .build());
    }

    @Override
    public Routes pages(AppContext app, Supplier<SequencedMap<Slug, Lab>> labs) {
        return new ReplayRoutes(app);
    }

    static ExerciseId id(Lab lab) {
        return new ExerciseId(ExerciseRegistry.LAB, lab.slug());
    }

    static Path folder(Path content, Slug lab) {
        return content.resolve(LabCatalog.FOLDER).resolve(lab.text());
    }
}
