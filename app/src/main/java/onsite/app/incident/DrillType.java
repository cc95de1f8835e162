package onsite.app.incident;

import onsite.exercise.Slug;
import java.nio.file.Path;
import onsite.app.lifecycle.ExerciseType;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.practice.Exercises;
import onsite.app.practice.Listing;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Drills;

/// Incident drills. Their pages need [RunningShops], so the server adds [DrillPages] itself.
public final class DrillType implements ExerciseType<Drill> {
    /// The theme of the related interview questions.
    static final String THEME = "production";

    @Override
    public Names names() {
        return new Names(Exercises.DRILL, Drills.FOLDER, "Drills", "");
    }

    @Override
    public Listing listing() {
        return Listing.INCIDENTS.inChapter("On call");
    }

    @Override
    public Loaded<Drill> read(Path content) {
        Drills read = Drills.read(content);
        return new Loaded<>(read.drills().values().stream().sorted(Comparator.comparing(Drill::difficulty).thenComparingInt(Drill::minutes)).toList(), read.diagnostics());
    }

    @Override
    public Slug slug(Drill drill) {
        return drill.slug();
    }

    static ExerciseId id(Drill drill) {
        return new ExerciseId(Exercises.DRILL, drill.slug());
    }

    @Override
    public Exercise describe(Drill drill, Content content) {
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

    @Override
    public Verifier<Drill> verifier(Path content, SharedWorkshop shared) {
        return new DrillProofs(shared);
    }
}
