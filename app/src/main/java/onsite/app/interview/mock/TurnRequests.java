package onsite.app.interview.mock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.roundformats.InterviewScript;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.interview.Question;
import onsite.exercise.text.HumanFormat;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.rubrics.Exchange;
import onsite.rubrics.TurnRequest;

/// Builds what a model sees of an exercise: only what the candidate has seen or written, the prepared questions without
/// their answers, and the rubric's topics.
record TurnRequests(MockUserContext mock, RoundState round, RoundExerciseState item) {
    private static final int CODE_MAX = 12_000;

    /// @param message the candidate's new one; may be empty
    /// @return empty unless the exercise has a script or is a question
    Optional<TurnRequest> after(String message) {
        List<Exchange> conversation =
                InterviewConversation.of(mock, round, item).exchanges(_ -> true, message);
        return mock.brief(item)
                .map(brief -> scripted(brief, conversation))
                .or(() -> mock.question(item).map(question -> question(question, conversation)));
    }

    private TurnRequest scripted(InterviewScript.Brief brief, List<Exchange> conversation) {
        var facts = new LinkedHashMap<String, String>();
        brief.facts().forEach((number, question) -> facts.put(number.toString(), phrasings(number, question)));
        return new TurnRequest(
                brief.statement(), facts, TurnRequest.topics(brief.rubric(), mock.level(round)), work(), conversation);
    }

    private static String phrasings(int number, InterviewerNotes.Question question) {
        String all = question.question() + " " + String.join(" ", question.phrasings());
        return number == KeywordMatcher.CONSTRAINTS ? all + " Is the input always valid?" : all.strip();
    }

    private String work() {
        Stream<String> code = Stream.of(HumanFormat.truncate(
                mock.draft(round, item).or(() -> mock.submitted(item)).orElse(""), CODE_MAX));
        Stream<String> verdicts = item.submissions().stream()
                .flatMap(sent -> mock.sessions().scores().judgement(sent.id()).stream())
                .map(judgement -> "A submission got the verdict: " + judgement.label());
        return Stream.concat(code, verdicts).collect(Collectors.joining("\n"));
    }

    private TurnRequest question(Question question, List<Exchange> conversation) {
        SequencedMap<String, String> topics =
                TurnRequest.topics(QuestionAnswers.type(question).rubric(), mock.level(round));
        QuestionInterviewer.followUps(question).forEach(each -> topics.put(each.topic(), each.question()));
        String statement =
                question.asks() + question.code().map(code -> "\n\n" + code).orElse("");
        return new TurnRequest(statement, new LinkedHashMap<>(), topics, "", conversation);
    }
}
