package onsite.app.interview.room;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import onsite.app.interview.mock.AnswerDrafts;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;

/// Routes that save and load [AnswerDrafts].
record AnswerDraftRoutes(MockContext mocks) implements Routes {
    private static final String PATH = RoundActionRoutes.PATH + "drafts/{item}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(PATH, mocks.withUser(AnswerDraftRoutes::put));
        routes.get(PATH, mocks.withUser((mock, context) -> mock.user().drafts().get(context, key(mock, context))));
        routes.get(
                PATH + "/earlier",
                mocks.withUser((mock, context) -> mock.user().drafts().earlier(context, key(mock, context))));
        routes.post(RoundActionRoutes.PATH + "notes", RoundExerciseRequest.form(mocks, AnswerDraftRoutes::write));
    }

    private static int item(Context context) {
        return MockFormFields.number(context.pathParam("item"), "item");
    }

    private static DraftKey.OfText key(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        return AnswerDrafts.key(
                round.id(), RoundExerciseRequest.item(round, item(context)).index());
    }

    private static void put(MockUserContext mock, Context context) {
        var request = RoundExerciseRequest.of(context, mock, mock.round(context), item(context));
        ObjectNode body = DraftRequestHandler.body(context);
        MockFormFields.checkLength(RequestBody.text(body, "source"));
        mock.user().drafts().put(context, AnswerDrafts.key(request.round().id(), request.index()), body);
    }

    /// For pages without script.
    private static void write(RoundExerciseRequest request) {
        String text = MockFormFields.text(request.context(), "text");
        Journal journal = request.mock().user().journal();
        DraftKey.OfText key = AnswerDrafts.key(request.round().id(), request.index());
        if (journal.drafts().find(key).isPresent()) {
            journal.drafts().overwrite(key, text, request.mock().app().now());
        }
        request.add(new MockEvent.Notes(request.index(), text));
    }
}
