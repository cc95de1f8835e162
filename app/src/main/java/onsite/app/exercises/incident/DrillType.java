package onsite.app.exercises.incident;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundformats.Room;
import onsite.app.platform.roundformats.RoundFormat;
import onsite.app.platform.roundformats.RoundLength;
import onsite.app.platform.rounds.RoundRule;
import onsite.app.platform.session.SessionStore;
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
    public List<RoundFormat> formats() {
        var room = new Room.OwnPage(
                "Incident", "Ask what you'd look at, say what you'd do, and name the cause.", "Take the pager");
        return List.of(RoundFormat.builder("incident", names().kind(), RoundType.DOMAIN, RoundLength.fixed(20))
                .menu(120, "Incident")
                .bar(Bar.INCIDENT)
                .room(room)
                .rule(RoundRule.REPORTED)
                .build());
    }

    @Override
    public Optional<SessionStore.Format<?, ?>> sessionFormat(Drill drill) {
        return Optional.of(DrillConversationType.format(drill));
    }

    @Override
    public Verifier<Drill> verifier(Path content, SharedProgramRunner shared) {
        return new DrillBatchVerifier(shared);
    }
}
