package onsite.app.interview.mock;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.exercise.interview.Question;
import onsite.interviewer.SmallTalk;
import onsite.rubrics.Exchange;
import onsite.rubrics.TurnRequest;

/// Builds what a model sees of an exercise: never reference code, and nothing about a later stage.
record TurnRequests(MockUserContext mock, RoundState round, RoundExerciseState item) {

    /// @param message the candidate's new one; may be empty
    /// @return empty unless the exercise has a script or is a question
    Optional<TurnRequest> after(String message) {
        List<Exchange> conversation =
                InterviewConversation.of(mock, round, item).exchanges(_ -> true, message);
        return mock.brief(round, item)
                .map(brief -> new Situations(mock, round, item, brief))
                .map(situations -> situations.request(
                        situations.after(false, RoundExerciseState.Costs.NONE, Duration.ZERO), message))
                .or(() -> mock.question(item).map(question -> question(question, conversation)));
    }

    private TurnRequest question(Question question, List<Exchange> conversation) {
        SequencedMap<String, String> topics =
                TurnRequest.topics(QuestionAnswers.type(question).rubric(), mock.level(round));
        QuestionInterviewer.followUps(question).forEach(each -> topics.put(each.topic(), each.question()));
        String statement =
                question.asks() + question.code().map(code -> "\n\n" + code).orElse("");
        topics.put(QuestionInterviewer.CLOSE, "Once you've heard enough: Thanks.");
        var notes = new LinkedHashMap<String, String>();
        notes.put("rules", "Give no hints in this round. You have no name, team or company, so invent none.");
        notes.put(
                "clock",
                SmallTalk.timeLeft(Duration.ofMinutes(round.plan().minutes())
                        .minus(round.used(mock.app().now()))));
        return new TurnRequest(statement, new LinkedHashMap<>(), topics, notes, "", conversation);
    }
}
