package onsite.app.exercises.objectdesign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.interview.QuestionBank;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.CheckDepth;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.ObjectDesignCatalog;
import onsite.objectdesign.ObjectDesignCheck;
import onsite.objectdesign.StageGrader;
import onsite.objectdesign.StageScenarioRunner;
import onsite.runner.ExecutionSlot;

/// Object-oriented designs whose requirements change from stage to stage.
public final class ObjectDesignType implements ExerciseType<ObjectDesign> {
    /// Other names that people search for.
    private static final List<String> SEARCHED = List.of("object-oriented design", "ood", "oop");

    private static final String INTERVIEWS = "Design interviews";
    private static final String JAVA_ONLY = " (Java only)";
    private static final String SOLID = "SOLID principles";
    private static final String PATTERNS = "Design patterns";

    /// Caches random scenarios.
    private final StageScenarioRunner check = new StageScenarioRunner();

    @Override
    public Names names() {
        return new Names(ExerciseRegistry.OBJECT, "objects", "Object-oriented design", "");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.of(
                        "Object-oriented design",
                        30,
                        "/practice/object",
                        "Design classes while the requirements change.")
                .alsoCalled("Objects")
                .inChapters(ObjectDesignType::chapter, List.of(INTERVIEWS, INTERVIEWS + JAVA_ONLY, SOLID, PATTERNS));
    }

    @Override
    public Loaded<ObjectDesign> read(Path content) {
        ObjectDesignCatalog read = ObjectDesignCatalog.read(content);
        return new Loaded<>(read.designs().values(), read.diagnostics());
    }

    @Override
    public Slug slug(ObjectDesign design) {
        return design.slug();
    }

    /// A refactoring's group is the concept that it teaches, such as `Pattern: factory`.
    private static String chapter(ExerciseInfo design) {
        if (design.group().startsWith("SOLID")) {
            return SOLID;
        }
        if (design.group().startsWith("Pattern:")) {
            return PATTERNS;
        }
        return design.languages().size() > 1 ? INTERVIEWS : INTERVIEWS + JAVA_ONLY;
    }

    /// Takes the theme from the interview question about the same design.
    @Override
    public ExerciseInfo describe(ObjectDesign design, LoadedContent content) {
        DesignStage first = design.stages().getFirst();
        QuestionBank questions = content.interview().questions();
        Optional<Question> question = Optional.ofNullable(questions
                        .questions()
                        .get(ExerciseStage.question(design.slug()).slug()))
                .filter(each -> each.round() == RoundType.OBJECT_DESIGN);
        return new ExerciseInfo(
                        new ExerciseId(ExerciseRegistry.OBJECT, design.slug()),
                        design.name(),
                        Stream.concat(design.aliases().stream(), SEARCHED.stream())
                                .toList(),
                        design.difficulty(),
                        design.refactoring()
                                .or(() -> question.map(questions::theme))
                                .orElse("Object design"),
                        question.map(Question::theme).stream().toList(),
                        List.of(RoundType.OBJECT_DESIGN),
                        Duration.ofMinutes(design.minutes()),
                        Optional.empty(),
                        first.title() + "\n\n" + ObjectDesignView.prompt(first).strip())
                .in(design.languages());
    }

    @Override
    public Verifier<ObjectDesign> verifier(Path content, SharedProgramRunner shared) {
        return (design, depth) -> verify(design, shared, depth);
    }

    private Found verify(ObjectDesign design, SharedProgramRunner shared, CheckDepth depth)
            throws IOException, InterruptedException {
        try (ExecutionSlot slot = shared.runner().acquire(JudgingListener.NONE)) {
            var complaints = new ArrayList<String>();
            var undecided = new ArrayList<String>();
            var notes = new ArrayList<String>();
            for (Language language : design.languages()) {
                ObjectDesign spoken = design.in(language).orElseThrow();
                String name = design.languages().size() == 1 ? "" : language.label() + ": ";
                if (language != Language.JAVA
                        && slot.languages().of(language).missing().isPresent()) {
                    undecided.add(name + "not checked, because it isn't installed");
                } else {
                    complaints.addAll(new ObjectDesignCheck(check, slot, depth).complaints(spoken));
                    notes.add(name + ObjectDesignCheck.contents(spoken));
                }
            }
            notes.addAll(undecided);
            return new Found(complaints, undecided, notes);
        }
    }

    @Override
    public Optional<EditorAdapter<ObjectDesign>> code() {
        return Optional.of(new ObjectDesignEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(ObjectDesign design, int stage, SharedProgramRunner shared) {
        return Optional.of(new StageGrader(design, design.stages().get(stage - 1), check, shared::runner));
    }

    @Override
    public Optional<InterviewAdapter<ObjectDesign>> interview() {
        return Optional.of(new ObjectDesignInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(
                RoundKind.builder("object-design", names().kind(), RoundType.OBJECT_DESIGN, RoundLength.fixed(60))
                        .menu(80, "Object design")
                        .draw(new ExerciseDraw.AsInLoop())
                        .measure(new DesignMeasure())
                        .overMcp()
                        .build());
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return Files.isDirectory(content.resolve("objects").resolve(slug.text()))
                ? Optional.ofNullable(
                                ObjectDesignCatalog.read(content).designs().get(slug))
                        .map(ObjectDesignCliAdapter::of)
                : Optional.empty();
    }
}
