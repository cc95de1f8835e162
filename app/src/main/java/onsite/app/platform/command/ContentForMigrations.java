package onsite.app.platform.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.context.Feature;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.TimedStages;
import onsite.app.platform.store.Store;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.session.SessionScore;
import onsite.coach.session.TimedEvent;
import onsite.codebase.squash.BugSquash;
import onsite.codebase.squash.SquashCatalog;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;
import onsite.interviewer.Brief;
import onsite.migrations.Exercises;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import org.jspecify.annotations.Nullable;

/// Answers a conversion's questions about the exercises. It reads the content only when it's first asked.
final class ContentForMigrations implements Exercises {
    private final CommandContext context;
    private @Nullable LoadedContent content;
    private @Nullable Map<ExerciseId, ExerciseInfo> exercises;
    private @Nullable DesignInterviewCatalog designs;
    private @Nullable DrillCatalog drills;

    ContentForMigrations(CommandContext context) {
        this.context = context;
    }

    private synchronized LoadedContent content() {
        if (content == null) {
            LoadedContent read = LoadedContent.read(context.content());
            if (read.catalog().problems().isEmpty()) {
                throw new UnreadableException("Onsite needs its exercises to upgrade your data, but "
                        + context.content() + " has none. Your data is unchanged.");
            }
            content = read;
        }
        return content;
    }

    @Override
    public Optional<Problem> problem(ExerciseId id) {
        return id.is(ExerciseId.PROBLEM) ? content().catalog().problem(id) : Optional.empty();
    }

    @Override
    public Optional<String> text(ExerciseId id) {
        return info(id).map(ExerciseInfo::text);
    }

    @Override
    public Optional<String> name(ExerciseId id) {
        return info(id).map(ExerciseInfo::name);
    }

    private synchronized Optional<ExerciseInfo> info(ExerciseId id) {
        if (exercises == null) {
            // Old rounds only asked Onsite's own exercises, which an empty journal has, too.
            try (Store empty = Store.temporary()) {
                exercises = Feature.exercises(context.features(), content(), empty.journal())
                        .all()
                        .collect(Collectors.toMap(ExerciseInfo::id, each -> each, (first, _) -> first));
            }
        }
        return Optional.ofNullable(exercises.get(id));
    }

    @Override
    public Optional<Brief> brief(RoundType round, ExerciseId id, int stage) {
        return Feature.roundKinds(context.features())
                .script(new RoundPlan.Item(round, id, 0))
                .flatMap(script -> script.brief(id, stage, content()));
    }

    @Override
    public List<Integer> stageMinutes(ExerciseId id) {
        return Feature.timing(context.features(), id, content())
                .map(TimedStages::minutes)
                .orElse(List.of());
    }

    @Override
    public synchronized Optional<DesignInterview> design(Slug slug) {
        if (designs == null) {
            designs = DesignInterviewCatalog.read(content().root());
        }
        return Optional.ofNullable(designs.interviews().get(slug));
    }

    @Override
    public synchronized Optional<Drill> drill(Slug slug) {
        if (drills == null) {
            drills = DrillCatalog.read(content().root());
        }
        return Optional.ofNullable(drills.drills().get(slug));
    }

    @Override
    public Optional<SessionScore> score(ExerciseId id, List<TimedEvent<String>> events) {
        return context.features().stream()
                .flatMap(feature -> feature.score(id, events, content()).stream())
                .findFirst();
    }

    @Override
    public Map<String, String> starter(ExerciseId id) {
        return SquashCatalog.read(content().root(), id.slug(), new Diagnostics())
                .<Map<String, String>>map(BugSquash::starter)
                .orElse(Map.of());
    }
}
