package onsite.app.mock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundState;
import onsite.app.store.DraftKey;
import onsite.app.store.SessionLog.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.DraftRequestHandler;
import onsite.app.submissions.SubmissionEvent;
import onsite.app.submissions.SubmissionService;
import onsite.app.text.HumanFormat;
import onsite.app.web.HttpErrorException;
import onsite.app.web.RequestBody;
import onsite.app.web.Routes;
import onsite.coach.mock.ComplexityGoal;
import onsite.exercise.Growth;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.RoundType;
import org.jspecify.annotations.Nullable;

/// Routes that save a round's code, run it on the candidate's own tests, and submit it.
public final class SessionCodeRoutes implements Routes {
    private static final String PATH = "/interview/session/{id}/";

    private final MockContext mocks;
    private final SubmissionService submissions;
    private final LiveRooms live;

    public SessionCodeRoutes(MockContext mocks) {
        this.mocks = mocks;
        this.live = mocks.live();
        this.submissions = mocks.app().submissions();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(PATH + "code", this::keep);
        routes.get(PATH + "code", this::code);
        routes.get(PATH + "code/earlier", this::earlier);
        routes.post(PATH + "run", context -> run(mocks.user(context), context, true));
        routes.post(PATH + "submit", context -> run(mocks.user(context), context, false));
    }

    private record Typed(RoundState round, RoundItem item, Language language, String source, ObjectNode body) {
        DraftKey editor() {
            return new DraftKey.OfRound(round.id(), item.index(), language);
        }
    }

    private Typed typed(MockUserContext mock, Context context, ObjectNode body) {
        RoundState round = mock.find().round(context);
        RoundItem item = SessionLookup.item(
                round, body.path("item").isInt() ? body.path("item").intValue() : -1);
        Language language = language(RequestBody.text(body, "language"));
        return new Typed(round, item, language, RequestBody.text(body, "source"), body);
    }

    private static Language language(@Nullable String id) {
        return Optional.ofNullable(id)
                .flatMap(Language::of)
                .orElseThrow(() -> new HttpErrorException(422, "Unknown language", "Use java, python or go."));
    }

    private void keep(Context context) {
        MockUserContext mock = mocks.user(context);
        Typed typed = typed(mock, context, DraftRequestHandler.body(context));
        mock.user().drafts().put(context, typed.editor(), typed.body());
        submissions.prepare(
                mock.user().person(), typed.item().plan().exercise().slug(), typed.language(), typed.source());
        // A fallback: the candidate's WebSocket to the interviewer is faster, but may be down.
        RoundPlan plan = typed.round().plan();
        String code = LiveRooms.code(
                plan.number(), typed.item().index(), typed.language().id(), typed.source());
        plan.loop().ifPresent(loop -> live.typed(loop, code));
    }

    /// The draft key from the query, such as `?item=0&language=java`.
    private DraftKey.OfRound editor(MockUserContext mock, Context context) {
        return new DraftKey.OfRound(
                mock.find().round(context).id(),
                SessionForms.number(context.queryParam("item"), "item"),
                language(context.queryParam("language")));
    }

    private void code(Context context) {
        MockUserContext mock = mocks.user(context);
        mock.user().drafts().get(context, editor(mock, context));
    }

    private void earlier(Context context) {
        MockUserContext mock = mocks.user(context);
        DraftKey.OfRound editor = editor(mock, context);
        RoundItem item = SessionLookup.item(mock.find().round(context), editor.item());
        mock.user().drafts().earlier(context, editor, item.plan().exercise());
    }

    private void run(MockUserContext mock, Context context, boolean ownTests) {
        Typed typed = typed(mock, context, RequestBody.json(context));
        if (typed.round().paused()) {
            throw new HttpErrorException(409, "Paused", "Resume the round before you run your code.");
        }
        if (typed.item().approach().isEmpty()) {
            throw new HttpErrorException(
                    409, "No approach yet", "Before you run your code, tell the interviewer how it works.");
        }
        if (!typed.item().mayRun()) {
            throw new HttpErrorException(
                    409, "No test yet", "Before you run your code, add a test with the answer you expect.");
        }
        TestScope scope = ownTests
                ? new TestScope.Custom(typed.item().tests().stream()
                        .map(RoundItem.OwnTest::input)
                        .distinct()
                        .toList())
                : new TestScope.All();
        // The judge would mistake a time per call for the total.
        boolean perCall = mock.coding()
                .problem(typed.item())
                .filter(each -> ComplexityGoal.of(each).perCall())
                .isPresent();
        Optional<Growth> stated = typed.item().stated().filter(_ -> !perCall).flatMap(costs -> Growth.of(costs.time()));
        SubmissionId id = submissions.submit(mock.user().person(), submission(typed, stated), scope);
        submissions.keepMeasuring(id); // the score depends on it
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("item", typed.item().index())
                .put("submission", id.text());
        mock.sessions().add(typed.round(), ownTests ? Kind.RUN : Kind.SUBMITTED, body);
        submissions.listen(id, event -> tell(mock, typed, event));
        context.status(202)
                .contentType("application/json")
                .result(JsonNodeFactory.instance
                        .objectNode()
                        .put("id", id.text())
                        .toString());
    }

    /// Notifies everyone in the round of the verdict, and again once it is explained.
    private void tell(MockUserContext mock, Typed typed, SubmissionEvent event) {
        if (event.last() || event instanceof SubmissionEvent.Explaining) {
            mock.sessions().round(typed.round().id()).ifPresent(now -> askForComplexity(mock, now, typed.item()));
            mock.sessions().changed(typed.round());
        }
    }

    /// Once the code is accepted, the interviewer moves on.
    private void askForComplexity(MockUserContext mock, RoundState now, RoundItem typed) {
        RoundItem item = now.items().get(typed.index());
        if (!now.ended()
                && item.plan().type() == RoundType.CODING
                && item.stage() < InterviewConversation.COMPLEXITY
                && mock.sessions().accepted(item).isPresent()) {
            mock.sessions()
                    .add(
                            now,
                            Kind.STAGE,
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("item", item.index())
                                    .put("stage", InterviewConversation.COMPLEXITY));
        }
    }

    private static Submission submission(Typed typed, Optional<Growth> stated) {
        try {
            return Submission.of(typed.item().plan().exercise().slug(), typed.language(), typed.source())
                    .withStatedTime(stated);
        } catch (IllegalArgumentException e) {
            throw new HttpErrorException(
                    422, "Invalid code", HumanFormat.capitalize(String.valueOf(e.getMessage())) + ".");
        }
    }
}
