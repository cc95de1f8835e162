package onsite.app.mock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundState;
import onsite.app.store.Editor;
import onsite.app.store.SessionLog.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.DraftExchange;
import onsite.app.submissions.SubmissionEvent;
import onsite.app.submissions.Submissions;
import onsite.app.text.Words;
import onsite.app.web.Body;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.coach.mock.TimeGoal;
import onsite.exercise.Growth;
import onsite.exercise.Language;
import onsite.exercise.Scope;
import onsite.exercise.Submission;
import onsite.exercise.interview.RoundType;
import org.jspecify.annotations.Nullable;

/// Routes that save a round's code, run it on the candidate's own tests, and submit it.
public final class SessionRuns implements Routes {
    private static final String PATH = "/interview/session/{id}/";

    private final Mocks mocks;
    private final Submissions submissions;
    private final LiveRooms live;

    public SessionRuns(Mocks mocks) {
        this.mocks = mocks;
        this.live = mocks.live();
        this.submissions = mocks.house().submissions();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(PATH + "code", this::keep);
        routes.get(PATH + "code", this::code);
        routes.get(PATH + "code/earlier", this::earlier);
        routes.post(PATH + "run", context -> run(mocks.visit(context), context, true));
        routes.post(PATH + "submit", context -> run(mocks.visit(context), context, false));
    }

    private record Typed(RoundState round, RoundItem item, Language language, String source, ObjectNode body) {
        Editor editor() {
            return new Editor.OfRound(round.id(), item.index(), language);
        }
    }

    private Typed typed(MockVisit mock, Context context, ObjectNode body) {
        RoundState round = mock.find().round(context);
        RoundItem item = SessionFind.item(
                round, body.path("item").isInt() ? body.path("item").intValue() : -1);
        Language language = language(Body.text(body, "language"));
        return new Typed(round, item, language, Body.text(body, "source"), body);
    }

    private static Language language(@Nullable String id) {
        return Optional.ofNullable(id)
                .flatMap(Language::of)
                .orElseThrow(() -> new Refusal(422, "Unknown language", "Use java, python or go."));
    }

    private void keep(Context context) {
        MockVisit mock = mocks.visit(context);
        Typed typed = typed(mock, context, DraftExchange.body(context));
        mock.visit().drafts().put(context, typed.editor(), typed.body());
        submissions.prepare(
                mock.visit().person(), typed.item().plan().exercise().slug(), typed.language(), typed.source());
        // A fallback: the candidate's WebSocket to the interviewer is faster, but may be down.
        RoundPlan plan = typed.round().plan();
        String code = LiveRooms.code(
                plan.number(), typed.item().index(), typed.language().id(), typed.source());
        plan.loop().ifPresent(loop -> live.typed(loop, code));
    }

    /// The draft key from the query, such as `?item=0&language=java`.
    private Editor.OfRound editor(MockVisit mock, Context context) {
        return new Editor.OfRound(
                mock.find().round(context).id(),
                SessionForms.number(context.queryParam("item"), "item"),
                language(context.queryParam("language")));
    }

    private void code(Context context) {
        MockVisit mock = mocks.visit(context);
        mock.visit().drafts().get(context, editor(mock, context));
    }

    private void earlier(Context context) {
        MockVisit mock = mocks.visit(context);
        Editor.OfRound editor = editor(mock, context);
        RoundItem item = SessionFind.item(mock.find().round(context), editor.item());
        mock.visit().drafts().earlier(context, editor, item.plan().exercise());
    }

    private void run(MockVisit mock, Context context, boolean ownTests) {
        Typed typed = typed(mock, context, Body.json(context));
        if (typed.round().paused()) {
            throw new Refusal(409, "Paused", "Resume the round before you run your code.");
        }
        if (typed.item().approach().isEmpty()) {
            throw new Refusal(409, "No approach yet", "Before you run your code, tell the interviewer how it works.");
        }
        if (!typed.item().mayRun()) {
            throw new Refusal(409, "No test yet", "Before you run your code, add a test with the answer you expect.");
        }
        Scope scope = ownTests
                ? new Scope.Custom(typed.item().tests().stream()
                        .map(RoundItem.OwnTest::input)
                        .distinct()
                        .toList())
                : new Scope.All();
        // The judge would mistake a time per call for the total.
        boolean perCall = mock.coding()
                .problem(typed.item())
                .filter(each -> TimeGoal.of(each).perCall())
                .isPresent();
        Optional<Growth> stated = typed.item().stated().filter(_ -> !perCall).flatMap(costs -> Growth.of(costs.time()));
        SubmissionId id = submissions.submit(mock.visit().person(), submission(typed, stated), scope);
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
    private void tell(MockVisit mock, Typed typed, SubmissionEvent event) {
        if (event.last() || event instanceof SubmissionEvent.Explaining) {
            mock.sessions().round(typed.round().id()).ifPresent(now -> askForComplexity(mock, now, typed.item()));
            mock.sessions().changed(typed.round());
        }
    }

    /// Once the code is accepted, the interviewer moves on.
    private void askForComplexity(MockVisit mock, RoundState now, RoundItem typed) {
        RoundItem item = now.items().get(typed.index());
        if (!now.ended()
                && item.plan().type() == RoundType.CODING
                && item.stage() < Conversation.COMPLEXITY
                && mock.sessions().accepted(item).isPresent()) {
            mock.sessions()
                    .add(
                            now,
                            Kind.STAGE,
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("item", item.index())
                                    .put("stage", Conversation.COMPLEXITY));
        }
    }

    private static Submission submission(Typed typed, Optional<Growth> stated) {
        try {
            return Submission.of(typed.item().plan().exercise().slug(), typed.language(), typed.source())
                    .withStatedTime(stated);
        } catch (IllegalArgumentException e) {
            throw new Refusal(422, "Invalid code", Words.capital(String.valueOf(e.getMessage())) + ".");
        }
    }
}
