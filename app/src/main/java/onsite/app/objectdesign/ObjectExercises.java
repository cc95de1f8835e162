package onsite.app.objectdesign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.desk.Feature;
import onsite.app.desk.House;
import onsite.app.desk.InTerminal;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.LazyContent;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.practice.Stage;
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.catalog.TeaserFiles;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Object designs, as the rest of Onsite knows them.
public final class ObjectExercises implements Feature {
    /// What people also call this kind of exercise.
    private static final List<String> SEARCHED = List.of("object-oriented design", "ood", "oop");

    private static final Logger log = LoggerFactory.getLogger(ObjectExercises.class);

    /// Remembers random scenarios.
    private final StageCheck check = new StageCheck();

    private final LazyContent<Designs> designs = new LazyContent<>(ObjectExercises::read);
    private final LazyContent<List<Exercise>> listed =
            LazyContent.listing(Exercises.OBJECT, content -> designs.of(content).exercises());

    private final LazyContent<Spoken> spoken =
            new LazyContent<>(content -> content.extract("object-languages", Spoken.class, () -> spoken(content)));

    private record Spoken(Map<Slug, List<Language>> languages) {}

    private record Designs(SortedMap<Slug, ObjectDesign> all, List<Exercise> exercises) {}

    private static final String INTERVIEWS = "Design interviews";
    private static final String JAVA_ONLY = " (Java only)";
    private static final String SOLID = "SOLID principles" + JAVA_ONLY;
    private static final String PATTERNS = "Design patterns" + JAVA_ONLY;
    private static final Listing LISTING =
            Listing.of("Objects", 30, "/practice/object", "Every piece moves differently. Where do the rules live?");

    @Override
    public Shelf shelf(Content content, Journal journal) {
        Function<Exercise, List<Language>> languages = exercise -> Objects.requireNonNull(
                spoken.of(content).languages().get(exercise.id().slug()));
        return new Shelf(
                Exercises.OBJECT,
                "Object design",
                true,
                () -> listed.of(content),
                LISTING.inChapters(
                        each -> chapter(each, languages.apply(each)),
                        List.of(INTERVIEWS, INTERVIEWS + JAVA_ONLY, SOLID, PATTERNS)),
                languages);
    }

    private Spoken spoken(Content content) {
        var languages = new TreeMap<Slug, List<Language>>();
        designs.of(content).all().forEach((slug, design) -> languages.put(slug, design.languages()));
        return new Spoken(languages);
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Files.isDirectory(content.resolve("objects").resolve(slug.text()))
                ? Optional.ofNullable(ObjectDesigns.read(content).designs().get(slug))
                        .map(DesignText::new)
                : Optional.empty();
    }

    @Override
    public Routes pages(House house) {
        return new DesignPages(house, () -> designs.of(house.content()).all());
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return exercise.is(Exercises.OBJECT)
                ? Task.of(exercise, designs.of(content).all())
                        .map(task -> new StageGrader(task.design(), task.stage(), check, shared::workshop))
                : Optional.empty();
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        ObjectDesigns read = ObjectDesigns.read(content.root());
        var checks = new ArrayList<ExerciseCheck>();
        for (ObjectDesign design : read.designs().values()) {
            var id = new ExerciseId(Exercises.OBJECT, design.slug());
            checks.add(
                    ExerciseCheck.of(id, content.root(), "objects", getClass(), depth -> found(design, shared, depth)));
        }
        ExerciseCheck.unreadable("objects", read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    private Found found(ObjectDesign design, SharedWorkshop shared, CheckDepth depth) throws InterruptedException {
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
        } catch (IOException e) {
            return new Found(List.of("The design can't be run: " + e.getMessage()), List.of());
        }
    }

    private static Designs read(Content content) {
        ObjectDesigns read = ObjectDesigns.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        Questions questions = content.interview().questions();
        return new Designs(
                read.designs(),
                read.designs().values().stream()
                        .map(design -> exercise(design, questions)
                                .with(teaser(content, design.slug()).teaser()))
                        .toList());
    }

    /// The group of a refactoring is what it teaches, such as `Pattern: factory`.
    private static String chapter(Exercise design, List<Language> languages) {
        if (design.group().startsWith("SOLID")) {
            return SOLID;
        }
        if (design.group().startsWith("Pattern:")) {
            return PATTERNS;
        }
        return languages.size() > 1 ? INTERVIEWS : INTERVIEWS + JAVA_ONLY;
    }

    /// The interview question about the same design knows its theme.
    private static Exercise exercise(ObjectDesign design, Questions questions) {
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
                Requirement.asked(design.stages().getFirst()));
    }

    private static TeaserFiles teaser(Content content, Slug slug) {
        return TeaserFiles.read(content.root(), "objects", slug);
    }
}
