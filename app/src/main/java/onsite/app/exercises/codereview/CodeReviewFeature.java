package onsite.app.exercises.codereview;

import io.javalin.http.HttpStatus;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.store.Journal;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.Routes;
import onsite.catalog.snapshot.LoadedContent;
import onsite.codebase.change.ChangeCatalog;
import onsite.codebase.change.ChangeGrader;
import onsite.codebase.change.ChangeRound;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Grader;
import onsite.exercise.interview.RoundType;

/// Registers code reviews as an exercise type.
public final class CodeReviewFeature implements Feature {
    private static final String KIND = ExerciseRegistry.REVIEWS;

    static final ExerciseInfo EXERCISE = new ExerciseInfo(
                    ExerciseRegistry.CODE_REVIEW,
                    "Review three pull requests",
                    List.of("code review", "pull request"),
                    Difficulty.MEDIUM,
                    "Code reviews",
                    List.of(),
                    List.of(RoundType.CODE_REVIEW),
                    Duration.ofMinutes(ChangeRound.MINUTES),
                    Optional.empty(),
                    "A colleague has opened three pull requests on backend services. Comment on their lines, and decide which can be merged.")
            .with(new ExerciseTeaser("The tests pass. Would you merge it?", ""));

    private final LazyContent<ChangeCatalog> changes = new LazyContent<>(content -> ChangeCatalog.read(content.root()));

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        List<ExerciseInfo> exercises =
                Files.exists(content.root().resolve(ChangeCatalog.FOLDER)) ? List.of(EXERCISE) : List.of();
        return new ExercisesOfType(
                KIND, "Code reviews", () -> exercises, PracticeMenuPlacement.REVIEWS.inChapter("Code reviews"));
    }

    @Override
    public List<RoundKind> roundKinds() {
        var room = new Room.OwnPage(
                "Code review", "Read a colleague's code, and decide whether to merge it.", "Start the review");
        return List.of(RoundKind.builder(
                        "reviews",
                        ExerciseRegistry.REVIEWS,
                        RoundType.CODE_REVIEW,
                        RoundLength.ofExercise(ChangeRound.MINUTES + " min"))
                .menu(50, "Code review")
                .draw(new ExerciseDraw.Chosen(_ -> EXERCISE.id()))
                .room(room)
                .measure(StandardMeasure.REPORTED)
                .script(new CodeReviewScript())
                .overMcp()
                .build());
    }

    @Override
    public Optional<Workspace> workspace(AppContext app, UserContext user, RoundState round, RoundExerciseState item) {
        return item.exercise().equals(EXERCISE.id())
                ? runner(app).workspace(user, item)
                : RetiredPages.workspace(user, item);
    }

    /// Any other review is a retired one, and the start page lists those.
    @Override
    public Routes pages(AppContext app) {
        return routes -> {
            runner(app).addTo(routes);
            routes.get(
                    "/" + KIND + "/{slug}",
                    request -> request.redirect(ExerciseRegistry.address(EXERCISE.id()), HttpStatus.SEE_OTHER));
            routes.get("/" + KIND + "/{slug}/{id}", request -> {
                if (!new RetiredPages(app).show(request)) {
                    throw Refusals.notFound("No such attempt", "This attempt doesn't exist.");
                }
            });
        };
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, LoadedContent content, SharedProgramRunner shared) {
        return exercise.equals(EXERCISE.id()) ? Optional.of(new ChangeGrader(shared::runner)) : Optional.empty();
    }

    @Override
    public List<ContentCheckTask> checks(LoadedContent content, SharedProgramRunner shared) {
        return ChangeChecks.of(content.root(), shared);
    }

    private SessionRunner<?, ?> runner(AppContext app) {
        var reviews = new ChangeSessionType(app, () -> changes.of(app.content()));
        return new SessionRunner<>(app, KIND, Optional.of(EXERCISE.id().slug()), reviews);
    }
}
