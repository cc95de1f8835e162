package onsite.app.exercises.codereview;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.context.Workspace;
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
import onsite.app.platform.web.Routes;
import onsite.catalog.snapshot.LoadedContent;
import onsite.concurrency.Kata;
import onsite.concurrency.KataCatalog;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Registers code reviews as an exercise type.
public final class CodeReviewFeature implements Feature {
    static final String KIND = ExerciseRegistry.REVIEWS;
    private static final int MINUTES = 10;

    static final ExerciseInfo THREADS = exercise(
            "threads",
            "Review five concurrent classes",
            "It works on one thread. Does it work on two?",
            "Five classes claim to be thread-safe. Which would you merge?");

    private static final ExerciseInfo PROBLEMS = exercise(
            "problems",
            "Review five solutions",
            "It passes the examples. Is it done?",
            "Five solutions pass their examples. Which would you merge?");

    private final LazyContent<ReviewProgramPool> problems =
            new LazyContent<>(content -> ReviewProgramPool.ofProblems(content.catalog(), content.root()));
    private final LazyContent<SortedMap<Slug, Kata>> katas =
            new LazyContent<>(content -> KataCatalog.read(content.root()).katas());

    private static ExerciseInfo exercise(String slug, String name, String question, String text) {
        return new ExerciseInfo(
                        new ExerciseId(KIND, new Slug(slug)),
                        name,
                        List.of("code review", "pull request", "Is it done?"),
                        Difficulty.MEDIUM,
                        "Code reviews",
                        List.of(),
                        List.of(RoundType.CODE_REVIEW),
                        Duration.ofMinutes(MINUTES),
                        Optional.empty(),
                        text)
                .with(new ExerciseTeaser(question, ""));
    }

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        // A content folder without `reviews.tsv` has nothing to review.
        List<ExerciseInfo> rounds =
                Files.exists(content.root().resolve(ReviewProgramPool.FILE)) ? List.of(PROBLEMS, THREADS) : List.of();
        return new ExercisesOfType(
                KIND, "Code reviews", () -> rounds, PracticeMenuPlacement.REVIEWS.inChapter("Code reviews"));
    }

    @Override
    public List<RoundFormat> formats() {
        var room = new Room.OwnPage(
                "Code review", "Read a colleague's code, and decide whether to merge it.", "Start the review");
        return List.of(RoundFormat.builder(
                        "reviews", ExerciseRegistry.REVIEWS, RoundType.CODE_REVIEW, RoundLength.fixed(10))
                .menu(50, "Code review")
                .draw(new ExerciseDraw.OfKind(exercise -> exercise.id().equals(ExerciseRegistry.SOLUTION_REVIEWS)))
                .room(room)
                .rule(RoundRule.REPORTED_WITH_EXPLANATION)
                .script(new CodeReviewScript())
                .overMcp()
                .build());
    }

    @Override
    public Optional<Workspace> workspace(AppContext app, UserContext user, RoundState round, RoundExerciseState item) {
        return item.exercise().is(KIND) ? runner(app).workspace(user, item) : Optional.empty();
    }

    @Override
    public void keepScores(AppContext app, UserContext user) {
        runner(app).keepScores(user);
    }

    @Override
    public Routes pages(AppContext app) {
        return runner(app);
    }

    private SessionRunner<?, ?> runner(AppContext app) {
        var reviews = new CodeReviewSessionType(app, () -> problems.of(app.content()), () -> katas.of(app.content()));
        return new SessionRunner<>(app, KIND, reviews);
    }
}
