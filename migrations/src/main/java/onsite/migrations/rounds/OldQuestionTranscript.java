package onsite.migrations.rounds;

import java.util.List;
import java.util.Map;
import onsite.exercise.InterviewerNotes.Question;
import onsite.interviewer.SaidLine;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// Rebuilds the reply to a clarifying question of an earlier version.
final class OldQuestionTranscript {
    private static final String UNPREPARED = "I'm not sure what you're asking. Tell me what you'd assume, and go on.";

    private OldQuestionTranscript() {}

    static List<SaidLine> of(OldItem.Asked each, Map<Integer, Question> questions, List<OldItem.Asked> all) {
        Question answered = each.index().map(questions::get).orElse(null);
        if (answered == null) {
            return each.text().isEmpty() // for a suggestion that no longer exists
                    ? List.of()
                    : List.of(OldLines.candidate(each.seq(), each.text()).asAside(), unclear(each, questions));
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
                OldLines.candidate(each.seq(), words).asAside(),
                OldLines.scripted(
                                each.seq(),
                                id,
                                KeywordMatcher.answer(words, each.index().orElseThrow(), answered))
                        .asAside());
    }

    private static SaidLine unclear(OldItem.Asked asked, Map<Integer, Question> questions) {
        List<Integer> choices =
                asked.maybe().stream().filter(questions::containsKey).toList();
        boolean quotes = choices.stream().allMatch(StatementSentenceAnswers::isQuote);
        String reply = switch (choices.size()) {
            case 0 -> UNPREPARED;
            case 1 -> quotes ? "Do you mean this part of the statement?" : "Do you mean this?";
            default -> "Do you mean one of these?";
        };
        return OldLines.scripted(asked.seq(), "reply-" + asked.seq(), reply).asAside();
    }
}
