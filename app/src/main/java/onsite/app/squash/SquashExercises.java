package onsite.app.squash;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.Feature;
import onsite.app.desk.House;
import onsite.app.desk.InTerminal;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.LazyContent;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.catalog.Diagnostics;
import onsite.catalog.TeaserFiles;
import onsite.catalog.snapshot.Content;
import onsite.codebase.squash.Squash;
import onsite.codebase.squash.SquashCheck;
import onsite.codebase.squash.SquashGrader;
import onsite.codebase.squash.Squashes;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Bug squashes, as the rest of Onsite knows them.
public final class SquashExercises implements Feature {
    private static final String NAME = "Bug squashes";
    private static final String GROUP = "Bug squash in ";
    private static final List<String> SEARCHED = List.of("bug squash", "debugging");
    private static final Logger log = LoggerFactory.getLogger(SquashExercises.class);

    private final LazyContent<Known> known = new LazyContent<>(SquashExercises::read);
    private final LazyContent<List<Exercise>> listed =
            LazyContent.listing(Squash.KIND, content -> known.of(content).exercises());

    private record Known(Squashes squashes, List<Exercise> exercises) {}

    @Override
    public Shelf shelf(Content content, Journal journal) {
        return new Shelf(Squash.KIND, NAME, true, () -> listed.of(content))
                .listed(Listing.INCIDENTS.inChapters(SquashExercises::chapter, List.of()));
    }

    @Override
    public Routes pages(House house) {
        return new SquashPages(house, () -> known.of(house.content()).squashes());
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return exercise.is(Squash.KIND)
                ? known.of(content)
                        .squashes()
                        .find(exercise.slug())
                        .map(squash -> new SquashGrader(squash, shared::workshop))
                : Optional.empty();
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Squashes.read(content, slug, new Diagnostics()).map(SquashText::new);
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        Squashes read = Squashes.read(content.root());
        var checks = new ArrayList<ExerciseCheck>();
        for (Squash squash : read.all()) {
            var check = new SquashCheck(squash, shared::workshop);
            ExerciseCheck.Run run = _ -> new Found(check.mistakes(), List.of(check.contents()));
            checks.add(ExerciseCheck.of(squash.id(), content.root(), Squashes.FOLDER, getClass(), run));
        }
        ExerciseCheck.unreadable(Squashes.FOLDER, read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    /// One for each language.
    private static String chapter(Exercise exercise) {
        return NAME + " in " + exercise.group().substring(GROUP.length());
    }

    private static Known read(Content content) {
        Squashes read = Squashes.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        return new Known(
                read,
                read.all().stream()
                        .map(squash ->
                                exercise(squash).with(teaser(content, squash).teaser()))
                        .toList());
    }

    private static Exercise exercise(Squash squash) {
        Squash.About about = squash.about();
        return new Exercise(
                squash.id(),
                about.name(),
                SEARCHED,
                about.difficulty(),
                GROUP + about.language().label(),
                List.of(RoundType.DEBUGGING.id(), about.language().id()),
                List.of(RoundType.DEBUGGING),
                Duration.ofMinutes(about.minutes()),
                Optional.empty(),
                squash.report());
    }

    private static TeaserFiles teaser(Content content, Squash squash) {
        return TeaserFiles.read(content.root(), Squashes.FOLDER, squash.slug());
    }
}
