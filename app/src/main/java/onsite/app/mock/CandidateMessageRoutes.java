package onsite.app.mock;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.rounds.MockEvent;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundExerciseState.Costs;
import onsite.app.rounds.RoundExerciseState.Intent;
import onsite.app.rounds.RoundState;
import onsite.app.web.HttpErrors;
import onsite.app.web.Routes;
import onsite.coach.mock.ApproachKeywordAnalysis;
import onsite.exercise.ComplexityClass;
import onsite.exercise.InterviewerNotes.Question;
import onsite.listening.questions.KeywordMatcher;

/// Routes for the candidate's messages to the interviewer about a problem: questions, answers and approaches.
final class CandidateMessageRoutes implements Routes {
    private static final int QUESTIONS_MAX = 50;

    private final MockContext mocks;

    /// The word stems of all problems. Built lazily, on the first approach.
    private volatile Set<String> vocabulary = Set.of();

    CandidateMessageRoutes(MockContext mocks) {
        this.mocks = mocks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(RoundActionRoutes.PATH + "ask", RoundExerciseRequest.form(mocks, this::ask));
        routes.post(RoundActionRoutes.PATH + "hint", RoundExerciseRequest.form(mocks, CandidateMessageRoutes::hint));
        routes.post(RoundActionRoutes.PATH + "approach", RoundExerciseRequest.form(mocks, this::approach));
        routes.post(RoundActionRoutes.PATH + "remark", mocks.withUser(this::remark));
    }

    private void remark(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        round.current().ifPresent(item -> new LlmInterviewer(mock, round, item).reply());
        context.redirect(round.address(), HttpStatus.SEE_OTHER);
    }

    private void ask(RoundExerciseRequest request) {
        Map<Integer, Question> questions = ClarifyingQuestions.of(request.problem());
        if (request.item().asked().size() >= QUESTIONS_MAX) {
            throw HttpErrors.conflict("Too many questions", "You can ask up to " + QUESTIONS_MAX + " questions.");
        }
        if (request.context().formParam("question") == null) {
            say(request, MockFormFields.required(request.context(), "text", "a question"), questions);
            return;
        }
        int number = MockFormFields.number(request.context(), "question");
        if (!questions.containsKey(number)) {
            throw HttpErrors.notFound("Not found", "There is no question " + number + ".");
        }
        request.add(MockEvent.Asked.question(request.index(), "", number));
    }

    private void say(RoundExerciseRequest request, String text, Map<Integer, Question> questions) {
        RoundExerciseState item = request.item();
        boolean accepted = request.mock().sessions().accepted(item).isPresent();
        Intent intent = ClarifyingQuestions.quoted(text, questions).isPresent()
                ? Intent.QUESTION
                : MessageIntentClassifier.of(text, item, accepted);
        var replies = new ScriptedInterviewerReplies(request.problem(), item);
        if (MessageIntentClassifier.takesHint(text, item) && replies.hasHint(Integer.MAX_VALUE)) {
            hint(request);
        } else if (intent == Intent.QUESTION) {
            KeywordMatcher.Match meant = ClarifyingQuestions.meant(mocks.app().understanding(), text, questions);
            request.add(
                    meant.sure()
                            ? MockEvent.Asked.question(
                                    request.index(), text, meant.questions().getFirst())
                            : new MockEvent.Asked(
                                    request.index(),
                                    text,
                                    OptionalInt.empty(),
                                    Optional.of(meant.questions()),
                                    Optional.empty()));
        } else if (accepted ? !item.isExplained() : intent == Intent.REMARK && replies.doubts()) {
            // The message answers the interviewer's question about the approach.
            Costs before = item.stated().orElse(new Costs("", ""));
            String time = new ApproachKeywordAnalysis(text)
                    .time()
                    .map(ComplexityClass::notation)
                    .orElse(before.time());
            approach(request, replies, text, new Costs(time, before.space()));
        } else {
            request.add(new MockEvent.Asked(
                    request.index(), text, OptionalInt.empty(), Optional.empty(), Optional.of(intent)));
        }
    }

    private static void hint(RoundExerciseRequest request) {
        int hints = request.problem().interview().hints().size();
        int next = IntStream.range(0, hints)
                .filter(hint -> !request.item().hasHint(hint))
                .findFirst()
                .orElseThrow(() -> HttpErrors.conflict("No more hints", "You've seen all " + hints + " hints."));
        request.add(new MockEvent.Hint(request.index(), OptionalInt.of(next), false));
    }

    private void approach(RoundExerciseRequest request) {
        var replies = new ScriptedInterviewerReplies(request.problem(), request.item());
        Context context = request.context();
        approach(
                request,
                replies,
                MockFormFields.text(context, "text"),
                new Costs(stated(context, "time"), stated(context, "space")));
    }

    /// Records an approach. Any approach unlocks running code, but only one that the interviewer doesn't challenge
    /// advances to the coding stage.
    private void approach(RoundExerciseRequest request, ScriptedInterviewerReplies replies, String text, Costs costs) {
        boolean offTopic = new ApproachKeywordAnalysis(text).isOffTopic(vocabulary());
        request.add(new MockEvent.Approach(request.index(), text, costs.time(), costs.space(), offTopic));
        var approach = new RoundExerciseState.Approach(Integer.MAX_VALUE, text, costs, offTopic);
        int stage = replies.doubt(approach).isEmpty() ? InterviewConversation.CODE : 1;
        if (request.item().stage() < stage
                && stage < mocks.stages(request.item()).size()) {
            request.add(new MockEvent.Stage(request.index(), stage));
        }
    }

    /// Empty if the candidate didn't choose one.
    private static String stated(Context context, String name) {
        return MockFormFields.text(context, name).isEmpty() ? "" : MockFormFields.growth(context, name);
    }

    private Set<String> vocabulary() {
        if (vocabulary.isEmpty()) {
            vocabulary = mocks.app().catalog().problems().values().stream()
                    .flatMap(each -> Stream.concat(
                            Stream.of(each.statement(), each.editorial()), each.interview().hints().stream()))
                    .flatMap(text -> new ApproachKeywordAnalysis(text).stems().stream())
                    .collect(Collectors.toUnmodifiableSet());
        }
        return vocabulary;
    }
}
