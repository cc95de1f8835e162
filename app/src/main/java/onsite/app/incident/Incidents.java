package onsite.app.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.Feature;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.Exercises;
import onsite.app.practice.LazyContent;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.TeaserFiles;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Drills;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Incident drills, as the rest of Onsite knows them. Their pages need [RunningShops], so the
/// server adds [DrillPages] itself.
public final class Incidents implements Feature {

    /// Of the interview questions about the same things.
    static final String THEME = "production";

    private static final Logger log = LoggerFactory.getLogger(Incidents.class);

    private final LazyContent<List<Exercise>> exercises = LazyContent.listing(Exercises.DRILL, Incidents::read);

    @Override
    public Shelf shelf(Content content, Journal journal) {
        return new Shelf(Exercises.DRILL, "Drills", () -> exercises.of(content))
                .listed(Listing.INCIDENTS.inChapter("On call"));
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        Drills read = Drills.read(content.root());
        var proofs = new DrillProofs(shared);
        var checks = new ArrayList<ExerciseCheck>();
        for (Drill drill : read.drills().values()) {
            checks.add(proofs.check(drill, content.root()));
        }
        ExerciseCheck.unreadable(Drills.FOLDER, read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    private static List<Exercise> read(Content content) {
        Drills read = Drills.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        return read.drills().values().stream()
                .sorted(Comparator.comparing(Drill::difficulty).thenComparingInt(Drill::minutes))
                .map(drill -> exercise(drill).with(teaser(content, drill).teaser()))
                .toList();
    }

    static ExerciseId id(Drill drill) {
        return new ExerciseId(Exercises.DRILL, drill.slug());
    }

    private static Exercise exercise(Drill drill) {
        return new Exercise(
                id(drill),
                drill.name(),
                List.of("incident", "on call", "outage"),
                drill.difficulty(),
                "Incidents",
                Stream.concat(Stream.of(THEME), drill.topics().stream())
                        .distinct()
                        .toList(),
                List.of(RoundType.DOMAIN),
                Duration.ofMinutes(drill.minutes()),
                Optional.empty(),
                drill.question());
    }

    private static TeaserFiles teaser(Content content, Drill drill) {
        return TeaserFiles.read(content.root(), Drills.FOLDER, drill.slug());
    }
}
