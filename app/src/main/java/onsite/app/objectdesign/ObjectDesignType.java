package onsite.app.objectdesign;

import onsite.app.editor.CodeTask;
import onsite.app.lifecycle.ExerciseType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.InTerminal;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.Listing;
import onsite.app.practice.Stage;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.interview.Questions;
import onsite.catalog.snapshot.Content;
import onsite.exercise.CheckDepth;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Progress;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.objects.DesignProof;
import onsite.objects.ObjectDesign;
import onsite.objects.ObjectDesigns;
import onsite.objects.StageCheck;
import onsite.objects.StageGrader;
import onsite.workshop.Workplace;

/// Object-oriented designs whose requirements change from stage to stage.
public final class ObjectDesignType implements ExerciseType<ObjectDesign> {
    /// Other names that people search for.
    private static final List<String> SEARCHED = List.of("object-oriented design", "ood", "oop");

    private static final String INTERVIEWS = "Design interviews";
    private static final String JAVA_ONLY = " (Java only)";
    private static final String SOLID = "SOLID principles" + JAVA_ONLY;
    private static final String PATTERNS = "Design patterns" + JAVA_ONLY;

    /// Caches random scenarios.
    private final StageCheck check = new StageCheck();

    @Override
    public Names names() {
        return new Names(Exercises.OBJECT, "objects", "Object-oriented design", "");
    }

    @Override
    public Listing listing() {
        return Listing.of("Object-oriented design", 30, "/practice/object", "Design classes while the requirements change.").inChapters(ObjectDesignType::chapter, List.of(INTERVIEWS, INTERVIEWS + JAVA_ONLY, SOLID, PATTERNS));
    }

    @Override
    public Loaded<ObjectDesign> read(Path content) {
        ObjectDesigns read = ObjectDesigns.read(content);
        return new Loaded<>(read.designs().values(), read.diagnostics());
    }

    @Override
    public Slug slug(ObjectDesign design) {
        return design.slug();
    }

    /// A refactoring's group is the concept that it teaches, such as `Pattern: factory`.
    private static String chapter(Exercise design) {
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
    public Exercise describe(ObjectDesign design, Content content) {
        Questions questions = content.interview().questions();
        Optional<Question> question = Optional.ofNullable(
                        questions.questions().get(Stage.question(design.slug()).slug()))
                .filter(each -> each.round() == RoundType.OBJECT_DESIGN);
        return new Exercise(
                new ExerciseId(Exercises.OBJECT, design.slug()),
                design.name(),
                Stream.concat(design.aliases().stream(), SEARCHED.stream()).toList(),
                design.difficulty(),
                design.refactoring().or(() -> question.map(questions::theme)).orElse("Object design"),
                question.map(Question::theme).stream().toList(),
                List.of(RoundType.OBJECT_DESIGN),
                Duration.ofMinutes(design.minutes()),
                Optional.empty(),
                Requirement.asked(design.stages().getFirst())).in(design.languages());
    }

    @Override
    public Verifier<ObjectDesign> verifier(Path content, SharedWorkshop shared) {
        return (design, depth) -> verify(design, shared, depth);
    }

    private Found verify(ObjectDesign design, SharedWorkshop shared, CheckDepth depth) throws IOException, InterruptedException {
        try (Workplace place = shared.workshop().enter(Progress.NONE)) {
            var complaints = new ArrayList<String>();
            var undecided = new ArrayList<String>();
            var notes = new ArrayList<String>();
            for (Language language : design.languages()) {
                ObjectDesign spoken = design.in(language).orElseThrow();
                String name = design.languages().size() == 1 ? "" : language.label() + ": ";
                if (language != Language.JAVA
                        && place.languages().of(language).missing().isPresent()) {
                    undecided.add(name + "not checked, because it isn't installed");
                } else {
                    complaints.addAll(new DesignProof(check, place, depth).complaints(spoken));
                    notes.add(name + DesignProof.contents(spoken));
                }
            }
            notes.addAll(undecided);
            return new Found(complaints, undecided, notes);
        }
    }

    @Override
    public Optional<CodeTask<ObjectDesign>> code() {
        return Optional.of(new ObjectDesignTask());
    }

    @Override
    public Optional<Grader> grader(ObjectDesign design, int stage, SharedWorkshop shared) {
        return Optional.of(new StageGrader(design, design.stages().get(stage - 1), check, shared::workshop));
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Files.isDirectory(content.resolve("objects").resolve(slug.text()))
                ? Optional.ofNullable(ObjectDesigns.read(content).designs().get(slug))
                        .map(DesignText::new)
                : Optional.empty();
    }
}
