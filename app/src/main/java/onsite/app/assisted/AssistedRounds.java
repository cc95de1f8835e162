package onsite.app.assisted;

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
import onsite.codebase.assisted.Assisted;
import onsite.codebase.assisted.AssistedCheck;
import onsite.codebase.assisted.AssistedFiles;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Assisted rounds, as the rest of Onsite knows them.
public final class AssistedRounds implements Feature {
    private static final String NAME = "Assisted rounds";
    private static final List<String> SEARCHED = List.of("assisted round", "AI assistant", "AI-assisted coding");
    private static final Logger log = LoggerFactory.getLogger(AssistedRounds.class);

    private final LazyContent<Known> known = new LazyContent<>(AssistedRounds::read);
    private final LazyContent<List<Exercise>> listed =
            LazyContent.listing(Assisted.KIND, content -> known.of(content).exercises());

    private record Known(AssistedFiles files, List<Exercise> exercises) {}

    @Override
    public Shelf shelf(Content content, Journal journal) {
        return new Shelf(Assisted.KIND, NAME, () -> listed.of(content))
                .listed(Listing.REVIEWS.inChapters(AssistedRounds::chapter, List.of()));
    }

    @Override
    public Routes pages(House house) {
        return new AssistedPages(house);
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return exercise.is(Assisted.KIND)
                ? known.of(content)
                        .files()
                        .find(exercise.slug())
                        .map(found -> new AssistedGrader(found, shared::workshop))
                : Optional.empty();
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return AssistedFiles.read(content, slug, new Diagnostics()).map(AssistedText::new);
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        AssistedFiles read = AssistedFiles.read(content.root());
        var checks = new ArrayList<ExerciseCheck>();
        for (Assisted exercise : read.all()) {
            ExerciseCheck.Run run = depth -> {
                var proof = AssistedCheck.of(exercise, shared.workshop(), depth);
                return new Found(proof.mistakes(), proof.proved());
            };
            checks.add(ExerciseCheck.of(exercise.id(), content.root(), AssistedFiles.FOLDER, getClass(), run));
        }
        ExerciseCheck.unreadable(AssistedFiles.FOLDER, read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    /// One for each language.
    private static String chapter(Exercise exercise) {
        return NAME + " in " + exercise.language().orElseThrow().label();
    }

    private static Known read(Content content) {
        AssistedFiles read = AssistedFiles.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        return new Known(
                read,
                read.all().stream()
                        .map(each -> exercise(each).with(teaser(content, each).teaser()))
                        .toList());
    }

    private static Exercise exercise(Assisted assisted) {
        Assisted.About about = assisted.about();
        return new Exercise(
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
                assisted.readme() + "\n" + String.join(", ", about.topics()));
    }

    private static TeaserFiles teaser(Content content, Assisted exercise) {
        return TeaserFiles.read(content.root(), AssistedFiles.FOLDER, exercise.slug());
    }
}
