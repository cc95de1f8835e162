package onsite.app.interview.mock;

import io.javalin.http.Context;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedDesign;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.Refusals;
import onsite.catalog.snapshot.LoadedContent;
import onsite.debrief.Tool;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Question;
import onsite.interviewer.Brief;

/// One candidate's mock interviews: their sessions, and the content that their rounds ask.
public record MockUserContext(MockContext mocks, UserContext user, MockSessionService sessions) {
    public AppContext app() {
        return mocks.app();
    }

    public RoundExercisePicker draws() {
        return new RoundExercisePicker(app().interview(), user, app().random());
    }

    public StoryMatcher stories() {
        return new StoryMatcher(this, user.journal().entries(StoryEntries.KIND));
    }

    public RoundState round(Context context) {
        return find(context, sessions::round);
    }

    public InterviewLoopState loop(Context context) {
        return find(context, sessions::loop);
    }

    /// Resolves the session id in a URL, or throws a 404 that reveals nothing.
    private static <T> T find(Context context, Function<SessionId, Optional<T>> session) {
        return SessionId.of(context.pathParam("id"))
                .flatMap(session)
                .orElseThrow(() -> Refusals.notFound(
                        "No such session", "There's no interview at this address. The Mock page lists yours."));
    }

    /// The POST URL that starts the current exercise on its own page, if it has one.
    public Optional<String> entrance(RoundState round) {
        return round.current()
                .filter(item ->
                        !round.ended() && item.room().isEmpty() && item.notes().isBlank())
                .filter(item -> ownPage(item).isPresent() && exercise(item).isPresent())
                .map(item -> ExerciseRegistry.address(item.exercise()) + "?round=" + round.id() + "&level="
                        + level(round).id());
    }

    public Optional<Room.OwnPage> ownPage(RoundExerciseState item) {
        return mocks.roundKinds().room(item.plan()) instanceof Room.OwnPage page ? Optional.of(page) : Optional.empty();
    }

    /// Empty if the item's kind has no script, or its exercise no longer exists.
    public Optional<Brief> brief(RoundState round, RoundExerciseState item) {
        Optional<Workspace> work = workspace(round, item);
        return brief(item, work.map(Workspace::stage).orElse(1), work.flatMap(Workspace::language));
    }

    public Optional<Brief> brief(RoundState round, RoundExerciseState item, int stage) {
        return brief(item, stage, workspace(round, item).flatMap(Workspace::language));
    }

    private Optional<Brief> brief(RoundExerciseState item, int stage, Optional<Language> language) {

        return mocks.roundKinds()
                .script(item.plan())
                .flatMap(script -> script.brief(item.exercise(), stage, language.orElse(Language.JAVA), content(item)))
                .map(brief -> item.plan().traced() ? brief.withoutRuns() : brief);
    }

    /// Empty for a coding problem or a question, and if the exercise no longer exists.
    public Optional<Workspace> workspace(RoundState round, RoundExerciseState item) {
        return mocks.features().stream()
                .flatMap(feature -> feature.workspace(app(), user, round, item).stream())
                .findFirst();
    }

    /// Empty unless the item's workspace stores the conversation itself.
    public Optional<Workspace.WithConversation> ownConversation(RoundState round, RoundExerciseState item) {
        return item.room().isEmpty()
                ? Optional.empty()
                : workspace(round, item)
                        .filter(Workspace.WithConversation.class::isInstance)
                        .map(Workspace.WithConversation.class::cast);
    }

    /// Those of the item's kind of round.
    public List<Tool> tools(RoundState round, RoundExerciseState item) {
        return mocks.roundKinds().tools(new RoundKind.Sitting(round, item, workspace(round, item)));
    }

    /// Whether the interviewer belongs on this exercise's page right now. A paused round closes the shared editor.
    public boolean isDiscussing(RoundState round, ExerciseId exercise) {
        Optional<RoundExerciseState> current =
                round.current().filter(item -> item.exercise().equals(exercise));
        if (round.ended() || current.isEmpty() || current.get().isProblem()) {
            return false;
        }
        return !current.get().room().isEmpty()
                || (!round.paused() && brief(current.get(), 1, Optional.empty()).isPresent());
    }

    /// The editor that serves as the round's room. It only has the drafts of the newest round on an exercise.
    public Optional<Workspace.InEditor> editor(RoundState round) {
        return round.current()
                .filter(item -> isDiscussing(round, item.exercise()))
                .filter(item ->
                        user.lock().round(item.exercise()).map(RoundState::id).equals(Optional.of(round.id())))
                .flatMap(item -> new CandidateWork(this, round, item).editor());
    }

    public Level level(RoundState round) {
        Optional<InterviewLoopState> loop = round.plan().loop().flatMap(sessions::loop);
        return loop.map(it -> it.loop().level()).orElseGet(draws()::level);
    }

    public Optional<ExerciseInfo> exercise(RoundExerciseState item) {
        return user.exercises().find(item.exercise());
    }

    public String name(RoundExerciseState item) {
        if (ExerciseRegistry.isPasted(item.exercise()) && item.exercise().is(ExerciseRegistry.SYSTEM_DESIGN)) {
            return user.journal()
                    .entries(PastedDesign.KIND)
                    .versionAt(item.exercise().slug().text(), began(item))
                    .map(PastedDesign::name)
                    .orElse("A question that you erased");
        }
        if (ExerciseRegistry.isPasted(item.exercise())) {
            return problem(item)
                    .map(Problem::name)
                    .or(() -> question(item).map(Question::name))
                    .orElse("A question that you erased");
        }
        return exercise(item)
                .map(ExerciseInfo::name)
                .or(() -> RetiredPages.title(user, item))
                .orElse(item.exercise().slug().text());
    }

    /// Empty if the item isn't a coding problem, or is no longer in the catalog.
    public Optional<Problem> problem(RoundExerciseState item) {
        ExerciseId id = item.exercise();
        return item.isProblem() && id.isPasted()
                ? user.problems().at(id, began(item))
                : app().catalog().problem(id);
    }

    /// The content, with the item's problem if that was pasted.
    public LoadedContent content(RoundExerciseState item) {
        return app().content().with(problem(item));
    }

    /// Empty unless the item is in the question bank.
    public Optional<Question> question(RoundExerciseState item) {
        var finder = new QuestionFinder(app().interview(), user().journal());
        if (!item.exercise().is(ExerciseId.QUESTION) || !item.exercise().isPasted()) {
            return finder.find(item.exercise());
        }
        return finder.pastedAt(item.exercise().slug(), began(item));
    }

    /// When the item's round began. A round keeps the wording that a pasted question had then.
    private Instant began(RoundExerciseState item) {
        return user().lock().everyRound(item.exercise()).stream()
                .filter(round -> !round.ended() || round.items().contains(item))
                .min(Comparator.comparing(round -> !round.items().contains(item)))
                .map(RoundState::startedAt)
                .orElseGet(app()::now);
    }

    /// The interviewer's notes on a problem or a question; empty lists for other exercises.
    public InterviewerNotes notes(RoundExerciseState item) {
        Optional<Question> question = question(item);
        return problem(item)
                .map(Problem::interview)
                .orElseGet(() -> new InterviewerNotes(
                        List.of(),
                        List.of(),
                        question.stream()
                                .flatMap(it -> it.followUps().stream())
                                .map(text -> new InterviewerNotes.Question(text, "", List.of()))
                                .toList(),
                        question.map(Question::touches).orElse(List.of())));
    }
}
