package onsite.app.exercises.incident;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.interview.Bar;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;

/// Incident drills. Their pages need [RunningShopRegistry], so the server adds [DrillPages] itself.
public final class DrillType implements ExerciseType<Drill> {
    /// The theme of the related interview questions.
    static final String THEME = "production";

    /// A round is this much longer than its drill.
    private static final int MINUTES_FOR_TALKING = 10;

    @Override
    public Names names() {
        return new Names(ExerciseRegistry.DRILL, DrillCatalog.FOLDER, "Drills", "");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.INCIDENTS.inChapter("On call");
    }

    @Override
    public Loaded<Drill> read(Path content) {
        DrillCatalog read = DrillCatalog.read(content);
        return new Loaded<>(
                read.drills().values().stream()
                        .sorted(Comparator.comparing(Drill::difficulty).thenComparingInt(Drill::minutes))
                        .toList(),
                read.diagnostics());
    }

    @Override
    public Slug slug(Drill drill) {
        return drill.slug();
    }

    static ExerciseId id(Drill drill) {
        return new ExerciseId(ExerciseRegistry.DRILL, drill.slug());
    }

    @Override
    public ExerciseInfo describe(Drill drill, LoadedContent content) {
        return new ExerciseInfo(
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
    public List<RoundKind> roundKinds() {
        var room = new Room.OwnPage(
                "Incident",
                "You're on call for a shop that really runs. Once it's up, you can't pause.",
                "Take the pager");
        var length = new RoundLength("20–35 min", drill -> drill.minutes() + MINUTES_FOR_TALKING);
        return List.of(RoundKind.builder("incident", names().kind(), RoundType.DOMAIN, length)
                .menu(120, "Incident")
                .bar(Bar.INCIDENT)
                .room(room)
                .measure(StandardMeasure.REPORTED)
                .build());
    }

    @Override
    public Optional<InterviewAdapter<Drill>> interview() {
        return Optional.of(new DrillInterviewAdapter());
    }

    @Override
    public Optional<Workspace> workspace(AppContext app, UserContext user, Drill drill, RoundExerciseState item) {
        return new IncidentAttemptLog(user.journal(), app.clock())
                .find(item.room().substring(item.room().lastIndexOf('/') + 1))
                .map(attempt -> DrillInterviewAdapter.workspace(drill, attempt));
    }

    @Override
    public Verifier<Drill> verifier(Path content, SharedProgramRunner shared) {
        return new DrillBatchVerifier(shared);
    }
}
