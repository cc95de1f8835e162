package onsite.app.interview.mock;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import onsite.app.interview.mock.InterviewerTurn.Purpose;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundExerciseState.Costs;
import onsite.app.platform.web.HttpErrors;
import onsite.app.platform.web.Routes;
import onsite.exercise.InterviewerNotes.Question;

/// Routes for the candidate's messages to the interviewer: questions, explanations, approaches and answers.
final class CandidateMessageRoutes implements Routes {
    private static final int QUESTIONS_MAX = 50;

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
        // A page from an earlier version may still post this.
        routes.post(
                RoundActionRoutes.PATH + "remark",
                mocks.withUser(
                        (mock, context) -> context.redirect(mock.round(context).address(), HttpStatus.SEE_OTHER)));
    }

    private static void ask(RoundExerciseRequest request) {
        Map<Integer, Question> questions = request.brief().facts();
        Context context = request.context();
        checkLimit(request);
        if (context.formParam("correct") != null) {
            correct(request, MockFormFields.number(context, "correct"));
        } else if (context.formParam("question") == null) {
            Optional<Purpose> purpose = purpose(MockFormFields.text(context, "as"));
            reply(request, MockFormFields.required(context, "text", "a question"), purpose);
        } else {
            int number = MockFormFields.number(context, "question");
            if (!questions.containsKey(number)) {
                throw HttpErrors.notFound("Not found", "There is no question " + number + ".");
            }
            request.add(MockEvent.Asked.chosen(request.index(), number));
        }
    }

    /// @param chosen empty if the candidate pressed neither button
    private static void reply(RoundExerciseRequest request, String text, Optional<Purpose> chosen) {
        var turn = new InterviewerTurn(request, text);
        if (chosen.orElseGet(turn::likelyPurpose) == Purpose.ASK) {
            turn.answerQuestion();
        } else if (request.item().isProblem()) {
            new CodingInterviewer(request, turn).explanation();
        } else {
            turn.probeExplanation();
        }
    }

    private static void checkLimit(RoundExerciseRequest request) {
        if (request.item().asked().size() >= QUESTIONS_MAX) {
            throw HttpErrors.conflict("Too many messages", "You can send up to " + QUESTIONS_MAX + " messages.");
        }
    }

    private static Optional<Purpose> purpose(String field) {
        return switch (field) {
            case "" -> Optional.empty();
            case "ask" -> Optional.of(Purpose.ASK);
            case "explain" -> Optional.of(Purpose.EXPLAIN);
            default ->
                throw HttpErrors.unprocessable("Unknown kind of message", "The field 'as' must be ask or explain.");
        };
    }

    /// Sends the latest message again as the other kind.
    private static void correct(RoundExerciseRequest request, int seq) {
        RoundExerciseState item = request.item();
        if (seq != item.latestSeq() || !item.reply(seq).correctable()) {
            throw HttpErrors.conflict("Too late", "You can only correct your latest message. Send it again instead.");
        }
        Optional<RoundExerciseState.Asked> asked = item.latestAsked();
        String text = asked.map(RoundExerciseState.Asked::text)
                .orElseGet(() -> item.approaches().getLast().text());
        boolean wasQuestion = asked.filter(each -> each.intent().asks()).isPresent();
        request.add(new MockEvent.Withdrawn(request.index(), seq));
        reply(request.reloaded(), text, Optional.of(wasQuestion ? Purpose.EXPLAIN : Purpose.ASK));
    }

    /// With the field `notes`, the text comes from the page's box, whose content is saved as the notes. It stays there
    /// until the answer is stored, because the round may end while a model thinks.
    private static void answer(RoundExerciseRequest request) {
        var interviewer = new QuestionInterviewer(
                request,
                request.mock()
                        .question(request.item())
                        .orElseThrow(() -> HttpErrors.conflict(
                                "No question", "This exercise isn't a question, or no longer exists.")));
        Context context = request.context();
        checkLimit(request);
        String text = context.formParam("aloud") == null
                ? MockFormFields.required(context, "text", "your answer")
                : MockFormFields.text(context, "text");
        boolean fromNotes = context.formParam("notes") != null;
        if (fromNotes) {
            request.add(new MockEvent.Notes(request.index(), text));
        }
        interviewer.answer(text);
        if (fromNotes && request.reloaded().item().notes().equals(text)) {
            request.add(new MockEvent.Notes(request.index(), ""));
        }
    }

    private static void hint(RoundExerciseRequest request) {
        int hints = request.brief().hints().size();
        int next = IntStream.range(0, hints)
                .filter(hint -> !request.item().hasHint(hint))
                .findFirst()
                .orElseThrow(() -> HttpErrors.conflict("No more hints", "You've seen all " + hints + " hints."));
        request.add(new MockEvent.Hint(request.index(), OptionalInt.of(next), false));
    }

    private static void approach(RoundExerciseRequest request) {
        Context context = request.context();
        var costs = new Costs(
                MockFormFields.text(context, "time").isEmpty() ? "" : MockFormFields.growth(context, "time"),
                MockFormFields.text(context, "space").isEmpty() ? "" : MockFormFields.space(request));
        new CodingInterviewer(request, new InterviewerTurn(request, MockFormFields.text(context, "text")))
                .approach(costs);
    }
}
