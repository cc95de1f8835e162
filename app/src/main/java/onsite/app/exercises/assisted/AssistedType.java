package onsite.app.exercises.assisted;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.lifecycle.SessionType;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.LoadedContent;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedCheck;
import onsite.codebase.assisted.AssistedExercise;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Assisted rounds: an hour of coding with an AI assistant that is sometimes wrong.
public final class AssistedType implements ExerciseType<AssistedExercise> {
    private static final String NAME = "Assisted rounds";
    private static final List<String> SEARCHED = List.of("assisted round", "AI assistant", "AI-assisted coding");

    @Override
    public Names names() {
        return new Names(AssistedExercise.KIND, AssistedCatalog.FOLDER, NAME, "Assisted round");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.REVIEWS.inChapters(
                each -> NAME + " in " + each.languages().getFirst().label(), List.of());
    }

    @Override
    public Loaded<AssistedExercise> read(Path content) {
        AssistedCatalog read = AssistedCatalog.read(content);
        return new Loaded<>(read.all(), read.diagnostics());
    }

    @Override
    public Slug slug(AssistedExercise assisted) {
        return assisted.slug();
    }

    @Override
    public ExerciseInfo describe(AssistedExercise assisted, LoadedContent content) {
        AssistedExercise.About about = assisted.about();
        return new ExerciseInfo(
                        assisted.id(),
                        about.name(),
                        SEARCHED.stream()
                                .map(it -> it + " in " + about.language().label())
                                .toList(),
                        about.difficulty(),
                        "Assisted round in " + about.language().label(),
                        List.of(RoundType.ASSISTED.id(), about.language().id()),
                        List.of(RoundType.ASSISTED),
                        Duration.ofMinutes(about.minutes()),
                        Optional.empty(),
                        assisted.readme() + "\n" + String.join(", ", about.topics()))
                .in(List.of(about.language()));
    }

    @Override
    public Verifier<AssistedExercise> verifier(Path content, SharedProgramRunner shared) {
        return (assisted, depth) -> {
            var proof = AssistedCheck.of(assisted, shared.runner(), depth);
            return new Found(proof.mistakes(), proof.proved());
        };
    }

    @Override
    public Optional<Grader> grader(AssistedExercise assisted, int stage, SharedProgramRunner shared) {
        return Optional.of(new AssistedGrader(assisted, shared::runner));
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return AssistedCatalog.read(content, slug, new Diagnostics()).map(AssistedCliAdapter::new);
    }

    @Override
    public Optional<InterviewAdapter<AssistedExercise>> interview() {
        return Optional.of(new AssistedInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        var room = new Room.OwnPage(
                "Assisted coding",
                "Repair a small backend, extend it, and make it scale. The assistant helps, and is sometimes wrong.",
                "Open the code");
        return List.of(
                RoundKind.builder("assisted", names().kind(), RoundType.ASSISTED, RoundLength.ofExercise("60 min"))
                        .menu(60, "Coding with an assistant")
                        .draw(new ExerciseDraw.InKnownLanguage())
                        .room(room)
                        .measure(StandardMeasure.REPORTED)
                        .overMcp()
                        .build());
    }

    @Override
    public Optional<SessionType<?, ?>> session(AppContext app, Function<Slug, AssistedExercise> exercises) {
        return Optional.of(new AssistedSessionType(app, exercises));
    }

    @Override
    public Optional<SessionStore.Format<?, ?>> sessionFormat(AssistedExercise exercise) {
        return Optional.of(AssistedActions.format(exercise));
    }
}
