package onsite.app.interview.room;

import java.util.List;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.interviewer.Brief;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// The view model of the box in which the candidate talks to an interviewer who has a script.
public record MessageBoxView(Brief brief, RoundExerciseState item) {
    /// @param keywords what a search looks through
    public record Suggestion(int number, String question, String keywords) {}

    public boolean hasHintsLeft() {
        return brief.nextHint(item::hasHint).isPresent();
    }

    /// The prepared questions that the candidate hasn't asked yet.
    public List<Suggestion> suggestions() {
        return brief.facts().entrySet().stream()
                .filter(fact -> !StatementSentenceAnswers.isQuote(fact.getKey()) && !item.hasAsked(fact.getKey()))
                .map(fact -> new Suggestion(
                        fact.getKey(),
                        fact.getValue().question(),
                        fact.getValue().question() + " "
                                + String.join(" ", fact.getValue().phrasings())))
                .toList();
    }

    /// Whether the candidate picked the latest question from the suggestions.
    public boolean browsing() {
        return !item.asked().isEmpty() && item.asked().getLast().text().isEmpty();
    }
}
