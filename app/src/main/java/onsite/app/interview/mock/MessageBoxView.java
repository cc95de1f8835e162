package onsite.app.interview.mock;

import java.util.List;
import onsite.app.platform.roundformats.InterviewScript;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// The view model of the box in which the candidate talks to an interviewer who has a script.
public record MessageBoxView(InterviewScript.Brief brief, RoundExerciseState item) {
    public int hintsLeft() {
        return brief.hints().size() - item.hints().size();
    }

    /// The prepared questions that the candidate hasn't asked yet.
    public List<ConversationLine.Choice> suggestions() {
        var questions = brief.facts();
        return ClarificationTranscript.choices(
                questions,
                questions.keySet().stream()
                        .filter(n -> !StatementSentenceAnswers.isQuote(n) && !item.hasAsked(n))
                        .toList());
    }

    /// Whether the candidate picked the latest question from the suggestions.
    public boolean browsing() {
        return !item.asked().isEmpty() && item.asked().getLast().text().isEmpty();
    }
}
