package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.app.interview.mock.ConversationLine.Choice;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// Rebuilds the reply to a clarifying question of an earlier version.
final class LegacyQuestionTranscript {
    private static final String UNPREPARED = "I'm not sure what you're asking. Tell me what you'd assume, and go on.";

    private LegacyQuestionTranscript() {}

    static List<ConversationLine> of(
            RoundExerciseState.Asked each, Map<Integer, Question> questions, List<RoundExerciseState.Asked> all) {
        Question answered = each.index().map(questions::get).orElse(null);
        if (answered == null) {
            return each.text().isEmpty() // for a suggestion that no longer exists
                    ? List.of()
                    : List.of(
                            ConversationLine.candidate(each.seq(), each.text()).aside(), unclear(each, questions));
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
                ConversationLine.candidate(each.seq(), words).aside(),
                ConversationLine.scripted(
                                each.seq(),
                                id,
                                KeywordMatcher.answer(words, each.index().orElseThrow(), answered))
                        .aside());
    }

    private static ConversationLine unclear(RoundExerciseState.Asked asked, Map<Integer, Question> questions) {
        List<Choice> choices = choices(questions, asked.maybe());
        boolean quotes = choices.stream().allMatch(each -> StatementSentenceAnswers.isQuote(each.number()));
        String reply = switch (choices.size()) {
            case 0 -> UNPREPARED;
            case 1 -> quotes ? "Do you mean this part of the statement?" : "Do you mean this?";
            default -> "Do you mean one of these?";
        };
        return ConversationLine.scripted(asked.seq(), "reply-" + asked.seq(), reply)
                .withChoices(choices)
                .aside();
    }

    private static List<Choice> choices(Map<Integer, Question> questions, List<Integer> numbers) {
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
