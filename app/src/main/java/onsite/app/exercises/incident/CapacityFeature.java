package onsite.app.exercises.incident;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.store.Journal;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Slug;
import onsite.incident.capacity.CapacityExercise;
import onsite.incident.drill.DrillCatalog;

/// Registers capacity exercises as an exercise type. They use the drills' shop, so a content folder without drills has
/// none.
public final class CapacityFeature implements Feature {

    static final String KIND = "capacity";

    private static final Duration EXPECTED = Duration.ofMinutes(10);
    private static final List<ExerciseInfo> ALL =
            Stream.of(CapacityExercise.values()).map(CapacityFeature::exercise).toList();

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        List<ExerciseInfo> exercises = Files.isDirectory(content.root().resolve(DrillCatalog.FOLDER)) ? ALL : List.of();
        return new ExercisesOfType(
                KIND, "Capacity", () -> exercises, PracticeMenuPlacement.INCIDENTS.inChapter("Capacity"));
    }

    /// Has no round type, because no real interview involves a running shop.
    static ExerciseInfo exercise(CapacityExercise capacity) {
        return new ExerciseInfo(
                        new ExerciseId(KIND, new Slug(capacity.id())),
                        capacity.title(),
                        List.of("capacity planning", "load test", "Little's law"),
                        Difficulty.MEDIUM,
                        "Capacity",
                        List.of(DrillType.THEME, "capacity"),
                        List.of(),
                        EXPECTED,
                        Optional.empty(),
                        capacity.task())
                .with(new ExerciseTeaser(capacity.question(), ""));
    }
}
