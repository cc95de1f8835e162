package onsite.app.mock;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundItem.Costs;
import onsite.app.rounds.RoundItem.Intent;
import onsite.app.rounds.RoundState;
import onsite.app.store.SessionLog.Kind;
import onsite.app.web.HttpErrorException;
import onsite.app.web.Routes;
import onsite.coach.mock.ApproachAnalysis;
import onsite.exercise.Growth;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Problem;
import onsite.listening.questions.KeywordMatcher;

/// Routes for the candidate's messages to the interviewer about a problem: questions, answers and approaches.
final class CandidateMessageRoutes implements Routes {
    private static final int QUESTIONS_MAX = 50;

    private final MockContext mocks;

    /// The word stems of all problems. Built lazily, on the first approach.
    private volatile Set<String> vocabulary = Set.of();

    private record Turn(Context context, MockUserContext mock, RoundState round, RoundItem item, Problem problem) {
        ObjectNode body() {
            return SessionActions.body(item);
        }

        void add(Kind kind, ObjectNode body) {
            mock.sessions().add(round, kind, body);
        }

        InterviewerReplies reactions() {
            return new InterviewerReplies(problem, item);
        }
    }

    CandidateMessageRoutes(MockContext mocks) {
        this.mocks = mocks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(SessionActions.PATH + "ask", context -> take(context, this::ask));
        routes.post(SessionActions.PATH + "hint", context -> take(context, CandidateMessageRoutes::hint));
        routes.post(SessionActions.PATH + "approach", context -> take(context, this::approach));
        routes.post(SessionActions.PATH + "remark", this::remark);
    }

    private void remark(Context context) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        round.current()
                .ifPresent(item -> mock.rounds()
                        .modelTurns(round, item)
                        .reply(mock.rounds().conversation(round, item)));
        SessionActions.back(context, round);
    }

    private void take(Context context, Consumer<Turn> action) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        RoundItem item = SessionLookup.item(round, SessionForms.number(context, "item"));
        action.accept(new Turn(context, mock, round, item, SessionActions.problem(mock, item)));
        SessionActions.back(context, round);
    }

    private void ask(Turn turn) {
        Map<Integer, Question> questions = Clarifications.of(turn.problem());
        if (turn.item().asked().size() >= QUESTIONS_MAX) {
            throw new HttpErrorException(
                    409, "Too many questions", "You can ask up to " + QUESTIONS_MAX + " questions.");
        }
        if (turn.context().formParam("question") == null) {
            say(turn, SessionForms.required(turn.context(), "text", "a question"), questions);
            return;
        }
        int number = SessionForms.number(turn.context(), "question");
        if (!questions.containsKey(number)) {
            throw new HttpErrorException(404, "Not found", "There is no question " + number + ".");
        }
        turn.add(Kind.ASKED, turn.body().put("question", number));
    }

    private void say(Turn turn, String text, Map<Integer, Question> questions) {
        RoundItem item = turn.item();
        boolean accepted = turn.mock().sessions().accepted(item).isPresent();
        Intent intent = Clarifications.quoted(text, questions).isPresent()
                ? Intent.QUESTION
                : MessageIntentClassifier.of(text, item, accepted);
        ObjectNode body = turn.body().put("text", text);
        if (MessageIntentClassifier.takesHint(text, item) && turn.reactions().hasHint(Integer.MAX_VALUE)) {
            hint(turn);
        } else if (intent == Intent.QUESTION) {
            KeywordMatcher.Match meant = Clarifications.meant(mocks.app().understanding(), text, questions);
            if (meant.sure()) {
                body.put("question", meant.questions().getFirst());
            } else {
                meant.questions().forEach(body.putArray("maybe")::add);
            }
            turn.add(Kind.ASKED, body);
        } else if (accepted
                ? !item.isExplained()
                : intent == Intent.REMARK && turn.reactions().doubts()) {
            // The message answers the interviewer's question about the approach.
            Costs before = item.stated().orElse(new Costs("", ""));
            String time =
                    new ApproachAnalysis(text).time().map(Growth::notation).orElse(before.time());
            approach(turn, text, new Costs(time, before.space()));
        } else {
            turn.add(Kind.ASKED, body.put("intent", intent.id()));
        }
    }

    private static void hint(Turn turn) {
        int hints = turn.problem().interview().hints().size();
        int next = IntStream.range(0, hints)
                .filter(hint -> !turn.item().hasHint(hint))
                .findFirst()
                .orElseThrow(
                        () -> new HttpErrorException(409, "No more hints", "You've seen all " + hints + " hints."));
        turn.add(Kind.HINT, turn.body().put("hint", next).put("given", false));
    }

    private void approach(Turn turn) {
        Context context = turn.context();
        approach(
                turn, SessionForms.text(context, "text"), new Costs(stated(context, "time"), stated(context, "space")));
    }

    /// Records an approach. Any approach unlocks running code, but only one that the interviewer doesn't challenge
    /// advances to the coding stage.
    private void approach(Turn turn, String text, Costs costs) {
        boolean offTopic = new ApproachAnalysis(text).isOffTopic(vocabulary());
        ObjectNode body = turn.body().put("text", text);
        body.put("time", costs.time()).put("space", costs.space());
        turn.add(Kind.APPROACH, offTopic ? body.put("offTopic", true) : body);
        var approach = new RoundItem.Approach(Integer.MAX_VALUE, text, costs, offTopic);
        int stage = turn.reactions().doubt(approach).isEmpty() ? InterviewConversation.CODE : 1;
        MockUserContext mock = turn.mock();
        if (turn.item().stage() < stage
                && mock.rounds()
                                .stages(
                                        turn.round(),
                                        turn.item(),
                                        mock.sessions().now())
                                .size()
                        > stage) {
            turn.add(Kind.STAGE, turn.body().put("stage", stage));
        }
    }

    /// Empty if the candidate didn't choose one.
    private static String stated(Context context, String name) {
        return SessionForms.text(context, name).isEmpty() ? "" : SessionActions.growth(context, name);
    }

    private Set<String> vocabulary() {
        if (vocabulary.isEmpty()) {
            vocabulary = mocks.app().catalog().problems().values().stream()
                    .flatMap(each -> Stream.concat(
                            Stream.of(each.statement(), each.editorial()), each.interview().hints().stream()))
                    .flatMap(text -> new ApproachAnalysis(text).stems().stream())
                    .collect(Collectors.toUnmodifiableSet());
        }
        return vocabulary;
    }
}
