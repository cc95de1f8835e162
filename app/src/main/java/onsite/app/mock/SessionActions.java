package onsite.app.mock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Map;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.store.SessionLog.Kind;
import onsite.app.submissions.CustomInputValidator;
import onsite.app.web.HttpErrorException;
import onsite.app.web.Routes;
import onsite.exercise.Growth;
import onsite.exercise.Problem;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Rubric;

/// Routes for the candidate's actions in a round, other than running code. Each is a form that works without
/// JavaScript, and appends one event.
public final class SessionActions implements Routes {
    static final String PATH = "/interview/session/{id}/";
    private static final int TESTS_MAX = 10;

    private final MockContext mocks;
    private final CustomInputValidator inputCheck;

    public SessionActions(MockContext mocks) {
        this.mocks = mocks;
        this.inputCheck = mocks.app().inputCheck();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(PATH + "stage", context -> add(context, Kind.STAGE, SessionActions::stage));
        routes.post(PATH + "item", context -> add(context, Kind.ITEM, (_, _, item) -> body(item)));
        new CandidateMessageRoutes(mocks).addTo(routes);
        routes.post(PATH + "test", context -> add(context, Kind.TEST, test(context)));
        routes.post(
                PATH + "complexity", context -> add(context, Kind.COMPLEXITY, (_, _, item) -> costs(context, item)));
        routes.post(
                PATH + "notes",
                context -> add(
                        context,
                        Kind.NOTES,
                        (mock, round, item) -> body(item).put("text", SessionForms.text(context, "text"))));
        routes.post(PATH + "pause", context -> move(context, Kind.PAUSED));
        routes.post(PATH + "resume", context -> move(context, Kind.RESUMED));
        routes.post(PATH + "end", context -> move(context, Kind.ENDED));
        routes.post(PATH + "predict", this::predict);
        routes.post(PATH + "grade", this::grade);
    }

    @FunctionalInterface
    private interface Action {
        ObjectNode body(MockUserContext mock, RoundState round, RoundItem item);
    }

    private void add(Context context, Kind kind, Action action) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        RoundItem item = SessionLookup.item(round, SessionForms.number(context, "item"));
        mock.sessions().add(round, kind, action.body(mock, round, item));
        back(context, round);
    }

    static void back(Context context, RoundState round) {
        context.redirect("/interview/session/" + round.id(), HttpStatus.SEE_OTHER);
    }

    static ObjectNode body(RoundItem item) {
        return JsonNodeFactory.instance.objectNode().put("item", item.index());
    }

    private static ObjectNode stage(MockUserContext mock, RoundState round, RoundItem item) {
        int next = item.stage() + 1;
        if (next >= mock.rounds().stages(round, item, mock.sessions().now()).size()) {
            throw new HttpErrorException(409, "Last stage", "There is no stage after this one.");
        }
        return body(item).put("stage", next);
    }

    private static ObjectNode costs(Context context, RoundItem item) {
        return body(item).put("time", growth(context, "time")).put("space", growth(context, "space"));
    }

    static String growth(Context context, String name) {
        String notation = SessionForms.text(context, name);
        return Growth.of(notation)
                .map(Growth::notation)
                .orElseThrow(() -> new HttpErrorException(
                        422, "Unknown complexity", "Choose a " + name + " complexity: " + Growth.notations() + "."));
    }

    private Action test(Context context) {
        return (mock, round, item) -> {
            Problem problem = problem(mock, item);
            if (item.tests().size() >= TESTS_MAX) {
                throw new HttpErrorException(409, "Too many tests", "You can add up to " + TESTS_MAX + " tests.");
            }
            String text = SessionForms.required(context, "input", "an input");
            String expected = SessionForms.required(context, "expected", "the answer you expect");
            String input = inputCheck.inputs(problem, text, 1).getFirst();
            return body(item).put("input", input).put("expected", expected);
        };
    }

    static Problem problem(MockUserContext mock, RoundItem item) {
        return mock.coding()
                .problem(item)
                .orElseThrow(() ->
                        new HttpErrorException(409, "No code", "This exercise has no code, or no longer exists."));
    }

    private void move(Context context, Kind kind) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        boolean undone = kind == Kind.RESUMED
                && !round.undoEndWithin(mock.sessions().now()).isZero();
        if (!round.ended() || undone) {
            mock.sessions().add(round, kind, JsonNodeFactory.instance.objectNode());
        }
        back(context, round);
    }

    /// The page sends one `guess`. Scripts may send a grade for each criterion instead.
    private void predict(Context context) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        if (!round.ended() || round.guess().isPresent()) {
            throw new HttpErrorException(409, "Not now", "You can guess only once, after the round.");
        }
        ObjectNode body = Grade.of(SessionForms.text(context, "guess"))
                .map(each -> JsonNodeFactory.instance.objectNode().put("guess", each.id()))
                .orElseGet(() -> grades(SessionForms.grades(context, rubric(mock, round))));
        mock.sessions().add(round, Kind.PREDICTED, body);
        back(context, round);
    }

    private void grade(Context context) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        if (round.guess().isEmpty()) {
            throw new HttpErrorException(409, "Not now", "Guess how it went first.");
        }
        mock.sessions()
                .add(
                        round,
                        Kind.GRADED,
                        grades(SessionForms.grades(context, rubric(mock, round)))
                                .put("by", "self"));
        back(context, round);
    }

    private static Rubric rubric(MockUserContext mock, RoundState round) {
        return mock.rounds().rubric(round).orElseThrow(() -> noRubric(round));
    }

    static HttpErrorException noRubric(RoundState round) {
        return new HttpErrorException(
                409,
                "No rubric",
                "The content folder has no grading criteria for this type of round: "
                        + round.plan().type().id()
                        + ".");
    }

    static ObjectNode grades(Map<String, Grade> grades) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ObjectNode list = body.putObject("grades");
        grades.forEach((criterion, grade) -> list.put(criterion, grade.id()));
        return body;
    }
}
