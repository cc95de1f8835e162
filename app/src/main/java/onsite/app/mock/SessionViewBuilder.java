package onsite.app.mock;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.store.SessionId;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.Rubric;

/// Builds the candidate's [SessionView] of a round.
public final class SessionViewBuilder {
    private final InterviewContent content;
    private final ExerciseRegistry exercises;
    private final AppContext app;
    private final UserContext user;
    private final MockSessionService sessions;
    private final LiveRooms rooms;
    private final CodingViewBuilder coding;

    public SessionViewBuilder(
            AppContext app, UserContext user, MockSessionService sessions, LiveRooms rooms, CodingViewBuilder coding) {
        this.content = app.interview();
        this.exercises = user.practice().exercises();
        this.app = app;
        this.user = user;
        this.sessions = sessions;
        this.rooms = rooms;
        this.coding = coding;
        app.understanding().prepare();
    }

    SessionView view(RoundState round, Level level) {
        Instant now = sessions.now();
        Optional<RoundItem> current = round.current();
        Optional<SessionId> loop = round.plan().loop();
        return new SessionView(
                round.id().text(),
                loop.isPresent()
                        ? "Round " + round.plan().number() + ": " + round.plan().name()
                        : "Mock round",
                round.paused(),
                loop.map(id -> "/mocks/" + id).orElse("/mocks"),
                loop.isPresent(),
                loop.filter(id -> rooms.has(id, LiveRooms.Side.INTERVIEWER)).isPresent(),
                round.used(now).toSeconds(),
                round.plan().minutes(),
                sessions.result(round).counts(),
                round.items().size(),
                round.item(),
                round.items().stream()
                        .filter(item -> item.index() != round.item())
                        .filter(item ->
                                item.millisByStage().isEmpty() && item.room().isEmpty())
                        .map(RoundItem::index)
                        .findFirst(),
                current.map(item -> stages(round, item, now)).orElse(List.of()),
                entrance(round, level).orElse(""),
                current.flatMap(item -> coding.view(round, item)),
                current.filter(item -> !item.plan().exercise().is(ExerciseId.PROBLEM))
                        .map(item -> question(item, false)),
                current.map(item -> conversation(round, item)));
    }

    /// The POST URL that starts the current exercise on its own page, if it has one.
    ///
    /// @param level for a round that belongs to no loop
    Optional<String> entrance(RoundState round, Level level) {
        return round.current()
                .filter(item ->
                        !round.ended() && item.room().isEmpty() && item.notes().isBlank())
                .map(item -> item.plan().exercise())
                .filter(id -> ExerciseRegistry.hasRoom(id) && exercises.find(id).isPresent())
                .map(id -> ExerciseRegistry.address(id)
                        + "?round="
                        + round.id()
                        + "&level="
                        + round.plan()
                                .loop()
                                .flatMap(sessions::loop)
                                .map(loop -> loop.loop().level())
                                .orElse(level)
                                .id());
    }

    InterviewConversation conversation(RoundState round, RoundItem item) {
        InterviewConversation script = coding.problem(item)
                .map(problem -> InterviewConversation.of(problem, round, item, sessions))
                .orElseGet(() -> InterviewConversation.of(question(item, true), round, item));
        boolean alone = round.plan()
                .loop()
                .filter(id -> rooms.has(id, LiveRooms.Side.INTERVIEWER))
                .isEmpty();
        return modelTurns(round, item).added(script, alone);
    }

    ModelInterviewer modelTurns(RoundState round, RoundItem item) {
        return new ModelInterviewer(app, user, sessions, round, item, coding.problem(item));
    }

    String name(RoundItem item) {
        ExerciseId id = item.plan().exercise();
        return exercises.find(id).map(Exercise::name).orElse(id.slug().text());
    }

    List<SessionView.Stage> stages(RoundState round, RoundItem item, Instant now) {
        return stages(content, round, item, now);
    }

    static List<SessionView.Stage> stages(InterviewContent content, RoundState round, RoundItem item, Instant now) {
        RoundOutline frame = content.frames().get(item.plan().type());
        List<SessionView.Stage> stages = new ArrayList<>();
        if (frame != null) {
            for (RoundOutline.Stage stage : frame.stages()) {
                int index = stages.size();
                stages.add(new SessionView.Stage(
                        index,
                        stage.name(),
                        stage.minutes().toString(),
                        60L * stage.minutes().most(),
                        round.used(item.index(), index, now).toSeconds(),
                        index == item.stage(),
                        index < item.stage()));
            }
        }
        return stages;
    }

    /// @param over whether to include the follow-ups and the points of a good answer
    QuestionView question(RoundItem item, boolean over) {
        ExerciseId id = item.plan().exercise();
        Optional<Exercise> exercise = exercises.find(id);
        Optional<Question> question = Optional.ofNullable(
                        content.questions().questions().get(id.slug()))
                .filter(_ -> id.is(ExerciseId.QUESTION));
        return new QuestionView(
                name(item),
                exercise.map(Exercise::text).orElse("This question is no longer in Onsite."),
                exercise.isEmpty() || question.isPresent() ? "" : ExerciseRegistry.address(id),
                question.flatMap(Question::code).orElse(""),
                question.filter(_ -> over).map(Question::followUps).orElse(List.of()),
                question.filter(_ -> over).map(Question::touches).orElse(List.of()),
                item.notes());
    }

    Optional<Rubric> rubric(RoundState round) {
        return Optional.ofNullable(content.rubrics().get(round.plan().type()));
    }
}
