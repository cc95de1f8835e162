package onsite.app.interview.room;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import onsite.app.interview.mock.AnswerDrafts;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Routes;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Narrator;
import onsite.interviewer.Reply;

/// Routes for the candidate's side of the conversation: messages, and the buttons of a guided round. A message is
/// stored at once, and a model replies in the background.
final class CandidateMessageRoutes implements Routes {
    /// Enough for somebody who talks through a whole round.
    private static final int MESSAGES_MAX = 500;

    private final MockContext mocks;

    CandidateMessageRoutes(MockContext mocks) {
        this.mocks = mocks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        post(routes, "ask", CandidateMessageRoutes::ask);
        post(routes, "answer", CandidateMessageRoutes::answer);
        post(routes, "approach", CandidateMessageRoutes::approach);
        post(routes, "hint", CandidateMessageRoutes::hint);
        post(routes, "probe", CandidateMessageRoutes::probe);
        post(routes, "check", CandidateMessageRoutes::check);
        routes.post(RoundActionRoutes.PATH + "observe", mocks.withUser(CandidateMessageRoutes::observe));
    }

    private void post(RoutesConfig routes, String action, Consumer<RoundExerciseRequest> handler) {
        routes.post(RoundActionRoutes.PATH + action, RoundExerciseRequest.form(mocks, handler));
    }

    /// Takes a message, or the id of a prepared question.
    private static void ask(RoundExerciseRequest request) {
        RoundRunner runner = prepared(request);
        String question = request.context().formParam("question");
        if (question == null) {
            hear(request, runner.conversation(), text(request, "a message"));
            reply(request, runner);
            return;
        }
        checkLimit(runner.conversation());
        if (!runner.conversation().answer(question)) {
            throw Refusals.notFound("Not found", "There is no question " + DisplaySanitizer.quoted(question) + ".");
        }
    }

    /// Rejects the request if the exercise has no prepared answers.
    private static RoundRunner prepared(RoundExerciseRequest request) {
        var runner = RoundRunner.of(request);
        runner.inRound().ifPresent(_ -> request.brief());
        return runner;
    }

    /// With the field `notes`, the text comes from the page's box, whose content is saved as the notes.
    private static void answer(RoundExerciseRequest request) {
        request.question();
        Context context = request.context();
        String text = text(request, "your answer");
        boolean fromNotes = context.formParam("notes") != null
                && context.formParam("spoken") == null
                && context.formParam("correct") == null;
        var runner = RoundRunner.of(request);
        request.mock().user().journal().inTransaction(() -> {
            hear(request, runner.conversation(), text);
            if (fromNotes) {
                emptyBox(request, text);
            }
        });
        reply(request, runner);
    }

    /// An app may only pass on its own words.
    private static String text(RoundExerciseRequest request, String what) {
        return isFromApp(request)
                ? MockFormFields.text(request.context(), "text")
                : MockFormFields.required(request.context(), "text", what);
    }

    /// An app always sends this field, if only empty.
    private static boolean isFromApp(RoundExerciseRequest request) {
        return request.context().formParam("turn") != null;
    }

    /// With the field `correct`, the text replaces the latest message, which has that number.
    private static void hear(RoundExerciseRequest request, Conversation conversation, String text) {
        checkLimit(conversation);
        Context context = request.context();
        if (context.formParam("correct") != null && !conversation.withdraw(MockFormFields.number(context, "correct"))) {
            throw Refusals.conflict("Too late", "You can only correct your latest message. Send it again instead.");
        }
        if (!text.isEmpty()) {
            conversation.hear(text, context.formParam("spoken") != null);
        }
    }

    private static void checkLimit(Conversation conversation) {
        if (conversation.lines().stream().filter(ConversationLine::mine).count() >= MESSAGES_MAX) {
            throw Refusals.conflict("Too many messages", "You can send up to " + MESSAGES_MAX + " messages.");
        }
    }

    /// Speech gets its reply once the candidate is quiet.
    private static void reply(RoundExerciseRequest request, RoundRunner runner) {
        if (isFromApp(request)) {
            String words = Interviewer.spoken(MockFormFields.text(request.context(), "turn"));
            Conversation now = RoundRunner.of(request.reloaded()).conversation();
            now.store(Conversation.Turn.by(RoundRunner.APP, words), now.mark());
        } else if (request.context().formParam("spoken") == null) {
            runner.startTurn();
        }
    }

    /// Leaves alone what was typed since. The sent text replaces an earlier draft of it.
    private static void emptyBox(RoundExerciseRequest request, String sent) {
        request.add(new MockEvent.Notes(request.index(), sent));
        if (request.reloaded().item().notes().equals(sent)) {
            request.mock()
                    .user()
                    .journal()
                    .drafts()
                    .close(
                            AnswerDrafts.key(request.round().id(), request.index()),
                            draft -> draft.text().source().strip().equals(sent),
                            request.mock().app().now());
            request.add(new MockEvent.Notes(request.index(), ""));
        }
    }

    /// The fields become one message.
    private static void approach(RoundExerciseRequest request) {
        RoundRunner runner = prepared(request);
        var message = new StringJoiner("\n");
        addField(message, "", MockFormFields.text(request.context(), "text"));
        addField(message, "Time: ", MockFormFields.text(request.context(), "time"));
        addField(message, "Space: ", MockFormFields.text(request.context(), "space"));
        if (message.length() == 0) {
            throw Refusals.invalid("Something is missing", "Write your approach or its complexity first.");
        }
        hear(request, runner.conversation(), message.toString());
        reply(request, runner);
    }

    private static void addField(StringJoiner message, String label, String value) {
        if (!value.isEmpty()) {
            message.add(label + value);
        }
    }

    /// The field `given` counts the hints that the page showed, so that a double click doesn't cost two.
    private static void hint(RoundExerciseRequest request) {
        Conversation conversation = prepared(request).conversation();
        String given = FormParams.field(request.context(), "given");
        if (!given.isEmpty() && !given.equals(String.valueOf(conversation.hintsGiven()))) {
            return;
        }
        if (!conversation.hasHint()) {
            throw Refusals.conflict(
                    "No more hints",
                    "You've seen all " + request.brief().hints().size() + " hints.");
        }
        conversation.giveHint();
    }

    private static void probe(RoundExerciseRequest request) {
        Conversation conversation = RoundRunner.of(request).conversation();
        conversation.nextProbe().ifPresent(conversation::say);
    }

    private static void check(RoundExerciseRequest request) {
        var runner = RoundRunner.of(request);
        Optional<ExerciseConversation> conversation = runner.inRound().filter(ExerciseConversation::canCheck);
        if (conversation.isEmpty() || request.round().paused()) {
            throw Refusals.conflict("Not now", "The judge can't check this exercise right now.");
        }
        Reply result =
                Narrator.check(conversation.get().check(), request.brief().agenda());
        runner.reloaded().ifPresent(now -> now.conversation().say(result));
    }

    /// The page calls this now and then, so that the interviewer can speak up. With the field `seen`, which is the
    /// version of a reply that's arriving, it gets the next one as JSON. Responds with 204 if nothing has changed.
    private static void observe(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        if (round.ended() || round.current().isEmpty()) {
            context.status(HttpStatus.NO_CONTENT);
            return;
        }
        var runner = RoundRunner.of(mock, round, round.current().get());
        String seen = FormParams.field(context, "seen");
        if (seen.matches("-?\\d{1,9}")) {
            runner.turns()
                    .await(Integer.parseInt(seen))
                    .ifPresentOrElse(
                            progress -> context.contentType("application/json").result(RecordJson.write(progress)),
                            () -> context.status(HttpStatus.NO_CONTENT));
        } else if (runner.speakUp()) {
            context.redirect(round.address(), HttpStatus.SEE_OTHER);
        } else {
            context.status(HttpStatus.NO_CONTENT);
        }
    }
}
