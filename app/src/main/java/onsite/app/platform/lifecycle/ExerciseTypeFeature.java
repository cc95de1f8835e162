package onsite.app.platform.lifecycle;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.PracticeCode;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.editor.EditorRoutes;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.TimedStages;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.Diagnostics;
import onsite.catalog.TeaserReader;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.session.SessionScore;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads, lists, checks and serves the exercises of one [ExerciseType]. Reads their folders on first use.
public final class ExerciseTypeFeature<E> implements Feature {
    private static final Logger log = LoggerFactory.getLogger(ExerciseTypeFeature.class);

    private final ExerciseType<E> type;
    private final ExerciseType.Names names;
    private final LazyContent<SequencedMap<Slug, E>> loaded = new LazyContent<>(this::load);
    private final LazyContent<List<ExerciseInfo>> listed;
    private final Optional<ExerciseScript<E>> script;

    public ExerciseTypeFeature(ExerciseType<E> type) {
        this.type = type;
        names = type.names();
        script = type.interview().map(adapter -> new ExerciseScript<>(type, adapter, loaded));
        listed = LazyContent.listing(names.kind(), this::describe);
    }

    private SequencedMap<Slug, E> load(LoadedContent content) {
        ExerciseType.Loaded<E> read = type.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        var exercises = new LinkedHashMap<Slug, E>();
        read.exercises().forEach(exercise -> exercises.put(type.slug(exercise), exercise));
        return Collections.unmodifiableSequencedMap(exercises);
    }

    private List<ExerciseInfo> describe(LoadedContent content) {
        return loaded.of(content).values().stream()
                .map(exercise -> type.describe(exercise, content)
                        .with(TeaserReader.read(content.root(), names.folder(), type.slug(exercise))
                                .teaser()))
                .toList();
    }

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        var both = new SingleEntryCache<List<ExerciseInfo>>();
        return new ExercisesOfType(
                names.kind(),
                names.plural(),
                names.singular(),
                type.code().isPresent(),
                () -> withPasted(listed.of(content), type.pasted(journal), both),
                type.listing(),
                () -> companions(content));
    }

    private static List<ExerciseInfo> withPasted(
            List<ExerciseInfo> ours, List<ExerciseInfo> pasted, SingleEntryCache<List<ExerciseInfo>> both) {
        return pasted.isEmpty()
                ? ours
                : both.get(
                        List.of(SingleEntryCache.identity(ours), SingleEntryCache.identity(pasted)),
                        () -> Stream.concat(ours.stream(), pasted.stream()).toList());
    }

    private Map<ExerciseId, ExerciseId> companions(LoadedContent content) {
        Map<ExerciseId, ExerciseId> companions = new LinkedHashMap<>();
        for (E exercise : loaded.of(content).values()) {
            var id = new ExerciseId(names.kind(), type.slug(exercise));
            type.companion(exercise).ifPresent(companion -> companions.put(id, companion));
        }
        return companions;
    }

    private Function<Slug, E> finder(AppContext app) {
        return slug -> Objects.requireNonNull(loaded.of(app.content()).get(slug));
    }

    @Override
    public Optional<SessionScore> score(ExerciseId id, List<TimedEvent<String>> events, LoadedContent content) {
        if (!id.is(names.kind())) {
            return Optional.empty();
        }
        return Optional.ofNullable(loaded.of(content).get(id.slug()))
                .flatMap(type::sessionFormat)
                .flatMap(kind -> kind.scoreOf(events));
    }

    @Override
    public Routes pages(AppContext app) {
        Function<Slug, E> find = finder(app);
        return routes -> {
            type.code().ifPresent(task -> {
                var pages = new EditorRoutes<>(app, names.kind(), task, find);
                pages.addTo(routes);
                pages.addSubmissionPage(routes);
            });
            type.session(app, find).ifPresent(session -> new SessionRunner<>(app, names.kind(), session).addTo(routes));
            type.pages(app, () -> loaded.of(app.content())).addTo(routes);
        };
    }

    @Override
    public Optional<Grader> grader(ExerciseId id, LoadedContent content, SharedProgramRunner shared) {
        if (!id.is(names.kind())) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        loaded.of(content).get(ExerciseStage.whole(id).slug()))
                .flatMap(exercise -> ExerciseStage.number(id, stages(exercise))
                        .flatMap(stage -> type.grader(exercise, stage, shared)));
    }

    @Override
    public Optional<Report> report(GradedSubmission graded, LoadedContent content) {
        ExerciseId id = ExerciseStage.whole(graded.submission().exercise());
        if (!id.is(names.kind())) {
            return Optional.empty();
        }
        return type.code()
                .map(task ->
                        task.report(Objects.requireNonNull(loaded.of(content).get(id.slug())), graded));
    }

    @Override
    public Optional<TimedStages> timing(ExerciseId id, LoadedContent content) {
        if (!id.is(names.kind())) {
            return Optional.empty();
        }
        return type.code()
                .flatMap(task ->
                        Optional.ofNullable(loaded.of(content).get(id.slug())).flatMap(task::timing));
    }

    private int stages(E exercise) {
        return type.code().map(task -> task.stages(exercise).size()).orElse(1);
    }

    @Override
    public Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return type.inTerminal(slug, content);
    }

    @Override
    public List<RoundKind> roundKinds() {
        return type.roundKinds().stream()
                .map(kind -> script.map(kind::withScript).orElse(kind))
                .toList();
    }

    @Override
    public Optional<Workspace> workspace(AppContext app, UserContext user, RoundState round, RoundExerciseState item) {
        if (!item.exercise().is(names.kind())) {
            return Optional.empty();
        }
        Function<Slug, E> find = finder(app);
        if (type.code().isPresent()
                && !loaded.of(app.content()).containsKey(item.exercise().slug())) {
            return Optional.empty();
        }
        return type.code()
                .map(task -> new EditorRoutes<>(app, names.kind(), task, find).workspace(user, round, item))
                .or(() -> type.session(app, find)
                        .flatMap(session -> new SessionRunner<>(app, names.kind(), session).workspace(user, item)))
                .or(() -> Optional.ofNullable(
                                loaded.of(app.content()).get(item.exercise().slug()))
                        .flatMap(exercise -> type.workspace(app, user, exercise, item)));
    }

    @Override
    public Optional<PracticeCode> practiceCode(AppContext app, Context request, ExerciseInfo exercise) {
        if (!exercise.id().is(names.kind())) {
            return Optional.empty();
        }
        return type.code()
                .map(task -> new EditorRoutes<>(app, names.kind(), task, finder(app)).practiceCode(request, exercise));
    }

    @Override
    public List<ContentCheckTask> checks(LoadedContent content, SharedProgramRunner shared) {
        ExerciseType.Loaded<E> read = type.read(content.root());
        ExerciseType.Verifier<E> verifier = type.verifier(content.root(), shared);
        var checks = new ArrayList<ContentCheckTask>();
        for (E exercise : read.exercises()) {
            ContentCheckTask.Run run = depth -> {
                try {
                    return verifier.verify(exercise, depth);
                } catch (IOException e) {
                    return new Found(List.of("It can't be run: " + e.getMessage()), List.of());
                }
            };
            var id = new ExerciseId(names.kind(), type.slug(exercise));
            checks.add(ContentCheckTask.of(
                            id,
                            content.root(),
                            names.folder(),
                            verifier.getClass().getNestHost(),
                            run)
                    .whenChosen(() -> verifier.select(exercise)));
        }
        ContentCheckTask.unreadable(names.folder(), read.diagnostics()).ifPresent(checks::add);
        var briefs = new Diagnostics();
        script.ifPresent(it -> read.exercises().forEach(exercise -> it.read(exercise, content, briefs)));
        ContentCheckTask.unreadable("interview/briefs/" + names.folder(), briefs.all())
                .ifPresent(checks::add);
        return checks;
    }
}
