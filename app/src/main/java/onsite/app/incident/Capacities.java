package onsite.app.incident;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.Feature;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Journal;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Difficulty;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.Teaser;
import onsite.incident.capacity.Study;
import onsite.incident.drill.Drills;

/// Registers capacity exercises as an exercise type. They use the drills' shop, so a content folder without drills has
/// none.
public final class Capacities implements Feature {

    static final String KIND = "capacity";

    private static final Duration EXPECTED = Duration.ofMinutes(10);
    private static final List<Exercise> ALL =
            Stream.of(Study.values()).map(Capacities::exercise).toList();

    @Override
    public Shelf shelf(Content content, Journal journal) {
        List<Exercise> exercises = Files.isDirectory(content.root().resolve(Drills.FOLDER)) ? ALL : List.of();
        return new Shelf(KIND, "Capacity", () -> exercises, Listing.INCIDENTS.inChapter("Capacity"));
    }

    /// Has no round type, because no real interview involves a running shop.
    static Exercise exercise(Study study) {
        return new Exercise(
                new ExerciseId(KIND, new Slug(study.id())),
                study.title(),
                List.of("capacity planning", "load test", "Little's law"),
                Difficulty.MEDIUM,
                "Capacity",
                List.of(DrillType.THEME, "capacity"),
                List.of(),
                EXPECTED,
                Optional.empty(),
                study.task()).with(new Teaser(study.question(), ""));
    }
}
