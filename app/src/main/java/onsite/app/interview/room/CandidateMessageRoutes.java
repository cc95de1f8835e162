package onsite.app.interview.room;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.interview.conversation.InterviewerTurn;
import onsite.app.interview.mock.AnswerDrafts;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.web.Routes;
import onsite.exercise.InterviewerNotes.Question;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.ComplexityClaim;
import onsite.interviewer.Costs;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Topic;
import onsite.interviewer.Utterance;
import onsite.interviewer.WorkMessage;

/// Routes for the candidate's messages to the interviewer: questions, explanations, approaches and answers.
final class CandidateMessageRoutes implements Routes {
    /// Enough for somebody who talks through a whole round.
    private static final int MESSAGES_MAX = 500;

    private static final String TOO_LATE = "You can only correct your latest message. Send it again instead.";

    private final MockContext mocks;

    CandidateMessageRoutes(MockContext mocks) {
        this.mocks = mocks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(RoundActionRoutes.PATH + "ask", RoundExerciseRequest.form(mocks, CandidateMessageRoutes::ask));
        routes.post(RoundActionRoutes.PATH + "hint", RoundExerciseRequest.form(mocks, CandidateMessageRoutes::hint));
        routes.post(
                RoundActionRoutes.PATH + "approach",
                RoundExerciseRequest.form(mocks, CandidateMessageRoutes::approach));
        routes.post(
                RoundActionRoutes.PATH + "answer", RoundExerciseRequest.form(mocks, CandidateMessageRoutes::answer));
        routes.post(
                RoundActionRoutes.PATH + "complexity",
                RoundExerciseRequest.form(mocks, CandidateMessageRoutes::complexity));
        routes.post(RoundActionRoutes.PATH + "observe", mocks.withUser(CandidateMessageRoutes::observe));
    }

    private static void ask(RoundExerciseRequest request) {
        Map<Integer, Question> questions = request.brief().facts();
        Context context = request.context();
        checkLimit(request);
        if (context.formParam("correct") != null) {
            correct(request, MockFormFields.number(context, "correct"));
        } else if (context.formParam("question") == null) {
            new InterviewerTurn(request).replyTo(message(context));
        } else {
            int number = MockFormFields.number(context, "question");
            if (!questions.containsKey(number)) {
                throw Refusals.notFound("Not found", "There is no question " + number + ".");
            }
            new InterviewerTurn(request).answer(number);
        }
    }

    private static CandidateMessage message(Context context) {
        return CandidateMessage.of(MockFormFields.required(context, "text", "a question"));
    }

    private static void checkLimit(RoundExerciseRequest request) {
        if (request.item().asked().size() + request.item().approaches().size() >= MESSAGES_MAX) {
            throw Refusals.conflict("Too many messages", "You can send up to " + MESSAGES_MAX + " messages.");
        }
    }

    /// Replaces the latest message with the field `text`. Without that, it turns a question into an explanation, or
    /// back.
    private static void correct(RoundExerciseRequest request, int seq) {
        RoundExerciseState item = request.item();
        if (seq != item.latestSeq() || !item.reply(seq).correctable()) {
            throw Refusals.conflict("Too late", TOO_LATE);
        }
        Optional<RoundExerciseState.Asked> asked = item.latestAsked();
        String text = asked.map(RoundExerciseState.Asked::text)
                .orElseGet(() -> item.approaches().getLast().text());
        boolean wasQuestion = asked.filter(each -> each.intent().asks()).isPresent();
        CandidateMessage corrected = request.context().formParam("text") != null
                ? message(request.context())
                : CandidateMessage.of(text).as(wasQuestion ? DialogueAct.STATEMENT : DialogueAct.QUESTION);
        request.add(new MockEvent.Withdrawn(request.index(), seq));
        new InterviewerTurn(request.reloaded()).replyTo(corrected);
    }

    /// The page calls this now and then, so that the interviewer can speak up. Responds with 204 if it didn't.
    /// The field `quiet` says that the candidate has stopped speaking.
    private static void observe(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        Optional<RoundExerciseState> item = round.current();
        if (!round.ended()
                && item.isPresent()
                && new InterviewerTurn(new RoundExerciseRequest(context, mock, round, item.get()))
                        .interject(context.formParam("quiet") != null)) {
            context.redirect(round.address(), HttpStatus.SEE_OTHER);
        } else {
            context.status(HttpStatus.NO_CONTENT);
        }
    }

    /// With the field `notes`, the text comes from the page's box, whose content is saved as the notes. It stays
    /// there until the answer is stored, because the round may end while a model thinks.
    private static void answer(RoundExerciseRequest request) {
        request.question();
        Context context = request.context();
        checkLimit(request);
        String text = context.formParam("aloud") == null
                ? MockFormFields.required(context, "text", "your answer")
                : MockFormFields.text(context, "text");
        boolean spoken = context.formParam("spoken") != null;
        if (context.formParam("correct") != null) {
            int seq = MockFormFields.number(context, "correct");
            if (request.item().latestAsked().filter(each -> each.seq() == seq).isEmpty()) {
                throw Refusals.conflict("Too late", TOO_LATE);
            }
            boolean listening = request.item()
                    .reply(seq)
                    .spoken()
                    .filter(it -> it.topic() instanceof Topic.Unfinished)
                    .isPresent();
            request.add(new MockEvent.Withdrawn(request.index(), seq));
            new InterviewerTurn(request.reloaded()).hear(Utterance.of(text, listening));
            return;
        }
        boolean fromNotes = context.formParam("notes") != null && !spoken;
        if (fromNotes) {
            request.add(new MockEvent.Notes(request.index(), text));
        }
        new InterviewerTurn(request).hear(Utterance.of(text, spoken));
        if (fromNotes) {
            emptyBox(request, text);
        }
    }

    /// Leaves alone what was typed while the interviewer thought.
    private static void emptyBox(RoundExerciseRequest request, String sent) {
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

    /// An app passes on the request for a hint, and then takes the action, too. With the field `once`, that's one hint.
    private static void hint(RoundExerciseRequest request) {
        RoundExerciseState item = request.item();
        boolean justGiven = item.hints().stream().anyMatch(hint -> hint.given() && hint.seq() == item.latestSeq());
        if (justGiven && request.context().formParam("once") != null) {
            return;
        }
        int hints = request.brief().hints().size();
        int next = request.brief()
                .nextHint(request.item()::hasHint)
                .orElseThrow(() -> Refusals.conflict("No more hints", "You've seen all " + hints + " hints."));
        request.add(new MockEvent.Hint(request.index(), OptionalInt.of(next), false));
    }

    /// For corrections on the page, and for `onsite mcp`. The complexity comes in fields of its own.
    private static void approach(RoundExerciseRequest request) {
        Context context = request.context();
        Costs time = MockFormFields.text(context, "time").isEmpty() ? Costs.NONE : MockFormFields.time(request);
        Costs space = MockFormFields.text(context, "space").isEmpty() ? Costs.NONE : MockFormFields.space(request);
        Costs costs = time.updatedBy(space);
        String text = MockFormFields.text(context, "text");
        var wording = new CandidateMessage(
                text, DialogueAct.STATEMENT, !text.isBlank(), new ComplexityClaim(costs.time(), costs.space(), ""));
        new InterviewerTurn(request).replyTo(WorkMessage.entered(wording, costs, !text.isBlank()));
    }

    private static void complexity(RoundExerciseRequest request) {
        Costs costs = MockFormFields.time(request).updatedBy(MockFormFields.space(request));
        if (request.mock().brief(request.round(), request.item()).isPresent()
                && (request.item().approach().isPresent() || !request.mock().isWithFriend(request.round()))) {
            new InterviewerTurn(request)
                    .replyTo(WorkMessage.entered(
                            CandidateMessage.of("My code takes " + costs.sentence()), costs, false));
        } else {
            request.add(new MockEvent.Complexity(request.index(), costs));
        }
    }
}
