package onsite.app.platform.registry;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Slug;
import onsite.systems.run.SystemGuide;

/// Lists the runnable systems, for lists and search only: they're never planned or rated.
public final class RunnableSystemListing {
    public static final String KIND = "systems";
    static final ExercisesOfType ALL = new ExercisesOfType(
            KIND,
            "Systems you can run",
            () -> SystemGuide.all().stream()
                    .map(RunnableSystemListing::exercise)
                    .toList(),
            PracticeMenuPlacement.SYSTEMS);

    private RunnableSystemListing() {}

    private static ExerciseInfo exercise(SystemGuide system) {
        return new ExerciseInfo(
                        new ExerciseId(KIND, new Slug(system.slug())),
                        system.name(),
                        List.of(),
                        Difficulty.MEDIUM,
                        "Run it and break it",
                        List.of(),
                        List.of(),
                        Duration.ofMinutes(10),
                        Optional.empty(),
                        system.summary())
                .with(new ExerciseTeaser(
                        system.summary(),
                        ExerciseThumbnail.named(KIND + "-" + system.slug())
                                .shapes()
                                .text()));
    }
}
