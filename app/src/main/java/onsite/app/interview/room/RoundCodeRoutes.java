package onsite.app.interview.room;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.interview.conversation.CodingStage;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.RoundType;
import org.jspecify.annotations.Nullable;

/// Routes that save a round's code, run it on the candidate's own tests, and submit it.
public record RoundCodeRoutes(MockContext mocks) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(RoundActionRoutes.PATH + "code", this::keep);
        routes.get(RoundActionRoutes.PATH + "code", mocks.withUser(this::code));
        routes.get(RoundActionRoutes.PATH + "code/earlier", mocks.withUser(this::earlier));
        routes.post(RoundActionRoutes.PATH + "run", context -> run(context, true));
        routes.post(RoundActionRoutes.PATH + "submit", context -> run(context, false));
    }

    /// The request whose JSON body has an `item`.
    private RoundExerciseRequest request(Context context, ObjectNode body) {
        MockUserContext mock = mocks.user(context);
        return RoundExerciseRequest.of(
                context,
                mock,
                mock.round(context),
                body.path("item").isInt() ? body.path("item").intValue() : -1);
    }

    private static Language language(@Nullable String id) {
        return Optional.ofNullable(id)
                .flatMap(Language::of)
                .orElseThrow(() -> Refusals.invalid("Unknown language", "Use " + Language.IDS + "."));
    }

    private void keep(Context context) {
        ObjectNode body = DraftRequestHandler.body(context);
        RoundExerciseRequest request = request(context, body);
        Language language = language(RequestBody.text(body, "language"));
        String source = RequestBody.text(body, "source");
        UserContext user = request.mock().user();
        user.drafts()
                .put(
                        context,
                        new DraftKey.OfRound(request.round().id(), request.index(), language),
                        request.item().exercise(),
                        body);
        mocks.app()
                .submissions()
                .prepare(user.person(), request.item().exercise().slug(), language, source);
    }

    /// The draft key from the query, such as `?item=0&language=java`.
    private DraftKey.OfRound editor(MockUserContext mock, Context context) {
        return new DraftKey.OfRound(
                mock.round(context).id(),
                MockFormFields.number(context.queryParam("item"), "item"),
                language(context.queryParam("language")));
    }

    private void code(MockUserContext mock, Context context) {
        DraftKey.OfRound editor = editor(mock, context);
        RoundExerciseState item = RoundExerciseRequest.item(mock.round(context), editor.item());
        mock.user().drafts().get(context, editor, item.exercise());
    }

    private void earlier(MockUserContext mock, Context context) {
        DraftKey.OfRound editor = editor(mock, context);
        var request = RoundExerciseRequest.of(context, mock, mock.round(context), editor.item());
        mock.user().drafts().earlier(context, editor, request.item().exercise());
    }

    private void run(Context context, boolean ownTests) {
        ObjectNode body = RequestBody.json(context);
        RoundExerciseRequest request = request(context, body);
        Language language = language(RequestBody.text(body, "language"));
        String source = RequestBody.text(body, "source");
        RoundExerciseState item = request.item();
        if (request.round().paused()) {
            throw Refusals.conflict("Paused", "Resume the round before you run your code.");
        }
        if (ownTests && item.plan().traced()) {
            throw Refusals.conflict(
                    "Can't run code", "You can't run code in this round. Trace a test by hand, and then submit.");
        }
        List<String> inputs = item.tests().stream()
                .map(RoundExerciseState.OwnTest::input)
                .distinct()
                .toList();
        TestScope tried = inputs.isEmpty() ? new TestScope.Samples() : new TestScope.Custom(inputs);
        TestScope scope = ownTests ? tried : new TestScope.All();
        MockUserContext mock = request.mock();
        Submission code = MockFormFields.submission(item, language, source);
        List<String> traced = ownTests ? List.of() : tracedInputs(item);
        if (!traced.isEmpty()) {
            // The score needs to know whether the traced tests expect the right answers. Earlier code may not
            // have compiled.
            SubmissionId check =
                    mocks.app().submissions().submit(mock.user().person(), code, new TestScope.Custom(traced));
            request.add(new MockEvent.Run(item.index(), Optional.of(check)));
        }
        SubmissionId id = mocks.app().submissions().submit(mock.user().person(), code, scope);
        mocks.app().submissions().keepMeasuring(id); // the score depends on it
        request.add(
                ownTests
                        ? new MockEvent.Run(item.index(), Optional.of(id))
                        : new MockEvent.Submitted(item.index(), Optional.of(id)));
        mocks.onVerdict(
                id,
                () -> mock.sessions()
                        .round(request.round().id())
                        .ifPresent(now -> askForComplexity(mock, now, item.index())));
        context.status(202).contentType("application/json").result(RecordJson.write(Map.of("id", id.text())));
    }

    /// The inputs that the candidate went through by hand.
    private static List<String> tracedInputs(RoundExerciseState item) {
        if (!item.plan().traced() && !item.submissions().isEmpty()) {
            return List.of();
        }
        return item.tests().stream()
                .filter(test -> item.plan().traced() || !test.trace().isEmpty())
                .map(RoundExerciseState.OwnTest::input)
                .distinct()
                .toList();
    }

    /// Once the code is accepted, the interviewer moves on.
    private static void askForComplexity(MockUserContext mock, RoundState round, int index) {
        RoundExerciseState item = round.items().get(index);
        if (!round.ended()
                && !item.plan().assessed()
                && item.plan().type() == RoundType.CODING
                && item.stage() < CodingStage.COMPLEXITY.index()
                && mock.sessions().accepted(item).isPresent()) {
            mock.sessions().add(round, new MockEvent.Stage(index, CodingStage.COMPLEXITY.index()));
        }
    }
}
