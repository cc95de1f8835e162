package onsite.app.exercises.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.integration.IntegrationCatalog;
import onsite.integration.IntegrationCheck;
import onsite.integration.IntegrationExercise;
import onsite.integration.IntegrationGrader;

/// Integration exercises: a program that calls an HTTP API, or serves one.
public final class IntegrationType implements ExerciseType<IntegrationExercise> {
    private static final String NAME = "API integration";
    private static final List<String> SEARCHED = List.of("integration", "api", "http");

    @Override
    public Names names() {
        return new Names(IntegrationExercise.KIND, IntegrationCatalog.FOLDER, NAME, NAME);
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.PRACTICAL;
    }

    @Override
    public Loaded<IntegrationExercise> read(Path content) {
        var diagnostics = new Diagnostics();
        return new Loaded<>(IntegrationCatalog.read(content, diagnostics), diagnostics.all());
    }

    @Override
    public Slug slug(IntegrationExercise exercise) {
        return exercise.slug();
    }

    @Override
    public ExerciseInfo describe(IntegrationExercise exercise, LoadedContent content) {
        IntegrationExercise.About about = exercise.about();
        return new ExerciseInfo(
                        exercise.id(),
                        about.name(),
                        SEARCHED,
                        about.difficulty(),
                        NAME,
                        about.topics(),
                        List.of(RoundType.INTEGRATION),
                        Duration.ofMinutes(about.parts().stream()
                                .mapToInt(IntegrationExercise.Plan::minutes)
                                .sum()),
                        Optional.empty(),
                        exercise.parts().getFirst().statement())
                .in(Language.CORE);
    }

    @Override
    public Verifier<IntegrationExercise> verifier(Path content, SharedProgramRunner shared) {
        return (exercise, depth) -> {
            var mistakes = new ArrayList<String>();
            var undecided = new ArrayList<String>();
            for (Language language : Language.CORE) {
                if (shared.runner().toolchain(language).isPresent()) {
                    mistakes.addAll(new IntegrationCheck(exercise, shared::runner).mistakes(language, depth));
                } else {
                    undecided.add(language.label() + ": not checked, because it isn't installed");
                }
            }
            var facts = new ArrayList<>(List.of(
                    HumanFormat.count(exercise.parts().size(), "part"),
                    HumanFormat.count(exercise.versions().size(), "version")));
            facts.addAll(undecided);
            return new Found(mistakes, undecided, facts);
        };
    }

    @Override
    public Optional<EditorAdapter<IntegrationExercise>> code() {
        return Optional.of(new IntegrationEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(IntegrationExercise exercise, int stage, SharedProgramRunner shared) {
        return Optional.of(new IntegrationGrader(exercise, stage, shared::runner));
    }

    @Override
    public Optional<InterviewAdapter<IntegrationExercise>> interview() {
        return Optional.of(new IntegrationInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(RoundKind.builder(
                        "integration", names().kind(), RoundType.INTEGRATION, RoundLength.ofExercise("60 min"))
                .menu(30, "API integration")
                .draw(new ExerciseDraw.ForRoundType())
                .measure(StandardMeasure.STAGES)
                .overMcp()
                .build());
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return IntegrationCatalog.read(content, slug, new Diagnostics()).map(IntegrationCliAdapter::new);
    }
}
