package onsite.app.interview.room;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.AnswerDrafts;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.modelclient.InterviewerSeat;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.web.Routes;
import onsite.interviewer.Brief;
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

    /// Takes a message, or the number of a prepared question.
    private static void ask(RoundExerciseRequest request) {
        Brief brief = request.brief();
        if (request.context().formParam("question") == null) {
            hear(request, text(request, "a message"));
            reply(request);
            return;
        }
        checkLimit(request);
        int number = MockFormFields.number(request.context(), "question");
        if (!brief.facts().containsKey(number)) {
            throw Refusals.notFound("Not found", "There is no question " + number + ".");
        }
        ExerciseTalk.of(request).answer(brief, number);
    }

    /// With the field `notes`, the text comes from the page's box, whose content is saved as the notes.
    private static void answer(RoundExerciseRequest request) {
        request.question();
        Context context = request.context();
        String text = text(request, "your answer");
        boolean fromNotes = context.formParam("notes") != null
                && context.formParam("spoken") == null
                && context.formParam("correct") == null;
        request.mock().user().journal().inTransaction(() -> {
            hear(request, text);
            if (fromNotes) {
                emptyBox(request, text);
            }
        });
        reply(request);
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
    private static void hear(RoundExerciseRequest request, String text) {
        checkLimit(request);
        Context context = request.context();
        if (context.formParam("correct") != null) {
            int seq = MockFormFields.number(context, "correct");
            if (request.item().latestAsked().filter(each -> each.seq() == seq).isEmpty()) {
                throw Refusals.conflict("Too late", "You can only correct your latest message. Send it again instead.");
            }
            request.add(new MockEvent.Withdrawn(request.index(), seq));
        }
        if (!text.isEmpty()) {
            ExerciseTalk.of(request).hear(text, context.formParam("spoken") != null);
        }
    }

    private static void checkLimit(RoundExerciseRequest request) {
        if (request.item().asked().size() >= MESSAGES_MAX) {
            throw Refusals.conflict("Too many messages", "You can send up to " + MESSAGES_MAX + " messages.");
        }
    }

    /// Speech gets its reply once the candidate is quiet.
    private static void reply(RoundExerciseRequest request) {
        var talk = ExerciseTalk.of(request);
        if (isFromApp(request)) {
            talk.sayAs(InterviewerSeat.APP, Interviewer.spoken(MockFormFields.text(request.context(), "turn")));
        } else if (request.context().formParam("spoken") == null) {
            startTurn(talk);
        }
    }

    /// @return false if there's no model, or a friend interviews
    private static boolean startTurn(ExerciseTalk talk) {
        return !talk.mock().isWithFriend(talk.round()) && talk.seat().takeTurn(new ExerciseInterviewer(talk));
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
        request.brief();
        var message = new StringJoiner("\n");
        addField(message, "", MockFormFields.text(request.context(), "text"));
        addField(message, "Time: ", MockFormFields.text(request.context(), "time"));
        addField(message, "Space: ", MockFormFields.text(request.context(), "space"));
        if (message.length() == 0) {
            throw Refusals.invalid("Something is missing", "Write your approach or its complexity first.");
        }
        hear(request, message.toString());
        reply(request);
    }

    private static void addField(StringJoiner message, String label, String value) {
        if (!value.isEmpty()) {
            message.add(label + value);
        }
    }

    private static void hint(RoundExerciseRequest request) {
        int hints = request.brief().hints().size();
        var talk = ExerciseTalk.of(request);
        int next = talk.nextHint()
                .orElseThrow(() -> Refusals.conflict("No more hints", "You've seen all " + hints + " hints."));
        talk.giveHint(next, false);
    }

    private static void probe(RoundExerciseRequest request) {
        var talk = ExerciseTalk.of(request);
        talk.nextProbe().ifPresent(talk::say);
    }

    private static void check(RoundExerciseRequest request) {
        var talk = ExerciseTalk.of(request);
        if (!talk.canCheck() || request.round().paused()) {
            throw Refusals.conflict("Not now", "The judge can't check this exercise right now.");
        }
        Reply result = Narrator.check(talk.check(), request.brief().agenda());
        talk.reloaded().ifPresent(now -> now.say(result));
    }

    /// The page calls this now and then, so that the interviewer can speak up, and to follow a reply that's arriving.
    /// Responds with 204 if nothing has changed.
    private static void observe(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        Optional<ExerciseTalk> talk =
                round.current().filter(_ -> !round.ended()).map(item -> new ExerciseTalk(mock, round, item));
        if (talk.isPresent() && talk.get().seat().stream(context)) {
            return;
        }
        if (talk.isPresent() && speakUp(talk.get())) {
            context.redirect(round.address(), HttpStatus.SEE_OTHER);
        } else {
            context.status(HttpStatus.NO_CONTENT);
        }
    }

    /// @return whether the interviewer did
    private static boolean speakUp(ExerciseTalk talk) {
        if (talk.round().paused()
                || talk.item().plan().assessed()
                || talk.mock().isWithFriend(talk.round())
                || talk.seat().isSpeaking()) {
            return false;
        }
        InterviewConversation conversation = talk.conversation();
        Optional<Reply> clock = Narrator.clock(talk.left(), conversation.transcript());
        clock.ifPresent(talk::say);
        boolean seemsStuck = clock.isEmpty()
                && talk.left().isPositive()
                && !conversation.isExhausted()
                && !conversation.isModelDown()
                && ExerciseInterviewer.quiet(talk).compareTo(ExerciseInterviewer.QUIET_MAX) >= 0;
        boolean isDue = !conversation.isHeldByApp() && (conversation.hasNews() || seemsStuck);
        return (isDue && startTurn(talk)) || clock.isPresent();
    }
}
