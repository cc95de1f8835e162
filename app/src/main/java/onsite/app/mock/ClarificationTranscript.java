package onsite.app.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.app.mock.InterviewConversation.Choice;
import onsite.app.mock.InterviewConversation.Line;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.web.Markdown;
import onsite.exercise.InterviewerNotes.Question;
import onsite.listening.questions.KeywordMatcher;
import onsite.listening.questions.StatementSentenceAnswers;

/// Converts a clarifying question and the interviewer's reply to lines of a [InterviewConversation].
final class ClarificationTranscript {
    private static final List<String> UNCLEAR = List.of(
            "I'm not sure what you mean. Could you put it differently?",
            "Sorry, I don't quite follow. Can you say that another way?",
            "I'm not sure I got that. If it's a detail, tell me what you'd assume.");

    private ClarificationTranscript() {}

    static List<Line> of(
            RoundExerciseState.Asked each, Map<Integer, Question> questions, List<RoundExerciseState.Asked> all) {
        Question answered = each.index().map(questions::get).orElse(null);
        if (answered == null) {
            return each.text().isEmpty() // for a suggestion that no longer exists
                    ? List.of()
                    : List.of(Line.mine(each.seq(), each.text()), unclear(each, questions, all));
        }
        boolean askedAgain =
                all.stream().anyMatch(a -> a.seq() > each.seq() && a.index().equals(each.index()));
        if (askedAgain && each.text().isEmpty()) {
            return List.of(); // it moves to the end; only what was typed always stays
        }
        String id =
                askedAgain ? "reply-" + each.seq() : "answer-" + each.index().orElseThrow();
        String words = each.text().isEmpty() ? answered.question() : each.text();
        return List.of(
                Line.mine(each.seq(), words),
                Line.theirs(
                        each.seq(),
                        id,
                        KeywordMatcher.answer(words, each.index().orElseThrow(), answered)));
    }

    private static Line unclear(
            RoundExerciseState.Asked asked, Map<Integer, Question> questions, List<RoundExerciseState.Asked> all) {
        List<Choice> choices = choices(questions, asked.maybe());
        boolean quotes = choices.stream().allMatch(each -> StatementSentenceAnswers.isQuote(each.number()));
        String reply = switch (choices.size()) {
            case 0 -> UNCLEAR.get(all.indexOf(asked) % UNCLEAR.size());
            case 1 -> quotes ? "Do you mean this part of the statement?" : "Do you mean this?";
            default -> "Do you mean one of these?";
        };
        return new Line(asked.seq(), "reply-" + asked.seq(), false, Markdown.render(reply), choices);
    }

    static List<Choice> choices(Map<Integer, Question> questions, List<Integer> numbers) {
        List<Choice> choices = new ArrayList<>();
        for (int number : numbers) {
            Question question = questions.get(number);
            if (question != null) {
                choices.add(new Choice(number, question.question()));
            }
        }
        return choices;
    }
}
