package onsite.app.exercises.codereview;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.context.Workspace;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundformats.ExerciseDraw;
import onsite.app.platform.roundformats.Room;
import onsite.app.platform.roundformats.RoundFormat;
import onsite.app.platform.roundformats.RoundLength;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundRule;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.SessionRunner;
import onsite.app.platform.store.Journal;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.session.SessionScore;
import onsite.coach.session.TimedEvent;
import onsite.codebase.change.ChangeCatalog;
import onsite.codebase.change.ChangeGrader;
import onsite.codebase.change.ChangeRound;
import onsite.concurrency.Kata;
import onsite.concurrency.KataCatalog;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Grader;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Registers code reviews as an exercise type.
public final class CodeReviewFeature implements Feature {
    static final String KIND = ExerciseRegistry.REVIEWS;
    private static final int MINUTES = 10;

    static final ExerciseInfo CHANGES = exercise(
            ExerciseRegistry.CHANGE_REVIEWS.slug().text(),
            ChangeRound.MINUTES,
            "Review three pull requests",
            "The tests pass. Would you merge it?",
            "A colleague has opened three pull requests on backend services. Comment on their lines, and decide which can be merged.");

    static final ExerciseInfo THREADS = exercise(
            "threads",
            MINUTES,
            "Review five concurrent classes",
            "It works on one thread. Does it work on two?",
            "Five classes claim to be thread-safe. Which would you merge?");

    private static final ExerciseInfo PROBLEMS = exercise(
            "problems",
            MINUTES,
            "Review five solutions",
            "It passes the examples. Is it done?",
            "Five solutions pass their examples. Which would you merge?");

    private final LazyContent<ReviewProgramPool> problems =
            new LazyContent<>(content -> ReviewProgramPool.ofProblems(content.catalog(), content.root()));
    private final LazyContent<SortedMap<Slug, Kata>> katas =
            new LazyContent<>(content -> KataCatalog.read(content.root()).katas());

    private final LazyContent<ChangeCatalog> changes = new LazyContent<>(content -> ChangeCatalog.read(content.root()));

    private static ExerciseInfo exercise(String slug, int minutes, String name, String question, String text) {
        return new ExerciseInfo(
                        new ExerciseId(KIND, new Slug(slug)),
                        name,
                        List.of("code review", "pull request", "Is it done?"),
                        Difficulty.MEDIUM,
                        "Code reviews",
                        List.of(),
                        List.of(RoundType.CODE_REVIEW),
                        Duration.ofMinutes(minutes),
                        Optional.empty(),
                        text)
                .with(new ExerciseTeaser(question, ""));
    }

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        List<ExerciseInfo> rounds = new ArrayList<>();
        if (Files.exists(content.root().resolve(ChangeCatalog.FOLDER))) {
            rounds.add(CHANGES);
        }
        if (Files.exists(content.root().resolve(ReviewProgramPool.FILE))) {
            rounds.addAll(List.of(PROBLEMS, THREADS));
        }
        return new ExercisesOfType(
                KIND, "Code reviews", () -> rounds, PracticeMenuPlacement.REVIEWS.inChapter("Code reviews"));
    }

    @Override
    public List<RoundFormat> formats() {
        var room = new Room.OwnPage(
                "Code review", "Read a colleague's code, and decide whether to merge it.", "Start the review");
        return List.of(RoundFormat.builder(
                        "reviews",
                        ExerciseRegistry.REVIEWS,
                        RoundType.CODE_REVIEW,
                        RoundLength.ofExercise(ChangeRound.MINUTES + " min"))
                .menu(50, "Code review")
                .draw(new ExerciseDraw.Chosen(ExerciseRegistry::mockReview))
                .room(room)
                .rule(RoundRule.REPORTED)
                .script(new CodeReviewScript())
                .overMcp()
                .build());
    }

    @Override
    public Optional<Workspace> workspace(AppContext app, UserContext user, RoundState round, RoundExerciseState item) {
        if (item.exercise().equals(CHANGES.id())) {
            return changeRunner(app).workspace(user, item);
        }
        return item.exercise().is(KIND) ? runner(app).workspace(user, item) : Optional.empty();
    }

    @Override
    public Optional<SessionScore> score(ExerciseId exercise, List<TimedEvent<String>> events, LoadedContent content) {
        return exercise.is(KIND)
                ? CodeReviewSessionType.format(exercise, id -> name(id, content))
                        .scoreOf(events)
                : Optional.empty();
    }

    /// Of the problem or the kata that a reviewed program solves.
    private String name(ExerciseId id, LoadedContent content) {
        Optional<String> name = id.is(ExerciseId.PROBLEM)
                ? content.catalog().problem(id).map(Problem::name)
                : Optional.ofNullable(katas.of(content).get(id.slug())).map(Kata::name);
        return name.orElse(id.slug().text());
    }

    @Override
    public Routes pages(AppContext app) {
        return routes -> {
            changeRunner(app).addTo(routes);
            runner(app).addTo(routes);
        };
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, LoadedContent content, SharedProgramRunner shared) {
        return exercise.equals(CHANGES.id()) ? Optional.of(new ChangeGrader(shared::runner)) : Optional.empty();
    }

    @Override
    public List<ContentCheckTask> checks(LoadedContent content, SharedProgramRunner shared) {
        return ChangeChecks.of(content.root(), shared);
    }

    private SessionRunner<?, ?> changeRunner(AppContext app) {
        var reviews = new ChangeSessionType(app, () -> changes.of(app.content()));
        return new SessionRunner<>(app, KIND, Optional.of(CHANGES.id().slug()), reviews);
    }

    private SessionRunner<?, ?> runner(AppContext app) {
        var reviews = new CodeReviewSessionType(
                app, () -> problems.of(app.content()), () -> katas.of(app.content()), id -> name(id, app.content()));
        return new SessionRunner<>(app, KIND, reviews);
    }
}
