package onsite.app.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.catalog.TeaserFiles;
import onsite.catalog.snapshot.Content;
import onsite.exercise.CheckDepth;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Progress;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.labs.Lab;
import onsite.labs.LabCheck;
import onsite.labs.LabGrader;
import onsite.labs.Labs;
import onsite.labs.Stage;
import onsite.workshop.Workplace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Labs, as the rest of Onsite knows them.
public final class LabExercises implements Feature {
    private static final Listing LISTING = Listing.of(
                    "Labs", 40, Exercises.list(Exercises.LAB), "The network splits. Whose count is right?")
            .inChapters(
                    Exercise::group,
                    LabOrder.CHAPTERS.stream().map(LabOrder.Chapter::name).toList())
            .sorted(Comparator.comparingInt(
                    exercise -> LabOrder.place(exercise.id().slug())));

    private static final Logger log = LoggerFactory.getLogger(LabExercises.class);

    private final LazyContent<Known> known = new LazyContent<>(LabExercises::read);
    private final LazyContent<List<Exercise>> listed =
            LazyContent.listing(Exercises.LAB, content -> known.of(content).exercises());

    private record Known(List<Lab> labs, List<Exercise> exercises) {}

    @Override
    public Shelf shelf(Content content, Journal journal) {
        return new Shelf(Exercises.LAB, "Labs", true, () -> listed.of(content)).listed(LISTING);
    }

    @Override
    public Routes pages(House house) {
        return new LabPages(house, () -> known.of(house.content()).labs());
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return exercise.is(Exercises.LAB)
                ? Task.of(exercise, known.of(content).labs())
                        .map(task -> new LabGrader(task.lab(), task.stage(), shared::workshop))
                : Optional.empty();
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Files.isDirectory(folder(content, slug))
                ? Optional.ofNullable(Labs.read(content).labs().get(slug)).map(lab -> new LabText(lab, content))
                : Optional.empty();
    }

    static Path folder(Path content, Slug lab) {
        return content.resolve(Labs.FOLDER).resolve(lab.text());
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        Labs read = Labs.read(content.root());
        var checks = new ArrayList<ExerciseCheck>();
        for (Lab lab : LabOrder.of(read)) {
            checks.add(ExerciseCheck.of(
                    Task.exercise(lab), content.root(), Labs.FOLDER, getClass(), depth -> found(lab, depth, shared)));
        }
        ExerciseCheck.unreadable(Labs.FOLDER, read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    private static Found found(Lab lab, CheckDepth depth, SharedWorkshop shared) throws InterruptedException {
        try (Workplace place = shared.workshop().enter(Progress.NONE)) {
            var check = new LabCheck(place, lab);
            return new Found(check.mistakes(depth), List.of(check.contents()));
        } catch (IOException e) {
            return new Found(List.of("The lab can't be run: " + e.getMessage()), List.of());
        }
    }

    private static Known read(Content content) {
        Labs read = Labs.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        List<Lab> labs = LabOrder.of(read);
        return new Known(
                labs,
                labs.stream()
                        .map(lab -> exercise(lab).with(teaser(content, lab).teaser()))
                        .toList());
    }

    private static Exercise exercise(Lab lab) {
        Stage first = lab.stages().getFirst();
        LabOrder.Chapter chapter = LabOrder.chapter(lab.slug());
        return new Exercise(
                Task.exercise(lab),
                lab.name(),
                lab.aliases(),
                lab.difficulty(),
                chapter.name(),
                Stream.concat(Stream.of(chapter.theme()), lab.topics().stream())
                        .distinct()
                        .toList(),
                List.of(RoundType.DOMAIN),
                Duration.ofMinutes(lab.minutes()),
                Optional.empty(),
                first.title() + "\n\n" + ("\n" + first.statement()).split("\n(## |```)", 2)[0].strip());
    }

    private static TeaserFiles teaser(Content content, Lab lab) {
        return TeaserFiles.read(content.root(), Labs.FOLDER, lab.slug());
    }
}
