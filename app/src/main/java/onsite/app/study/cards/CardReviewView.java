package onsite.app.study.cards;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.Recommendation;

/// The view model of the flashcard page: the current card, or why there is none.
///
/// @param card empty when nothing is due
/// @param later the time until the next card is due, formatted; empty if no card was ever seen
/// @param done cards answered today
/// @param left cards remaining today
/// @param count such as `3 of 15 done`
/// @param next empty while there is a card
public record CardReviewView(
        Optional<Asked> card,
        String later,
        int done,
        int left,
        String count,
        Optional<Recommendation> next,
        boolean undoable) {

    /// @param code the question's code, as HTML; empty if it has none
    /// @param typing whether the candidate types the answer
    /// @param seen the number of earlier reviews, so that a form submitted twice counts once
    /// @param since when the card was shown, in epoch milliseconds
    /// @param answer empty until it's revealed
    public record Asked(
            String id,
            String deck,
            Html question,
            Optional<Html> code,
            boolean typing,
            int seen,
            long since,
            Optional<Answer> answer) {
        public boolean hasFormulas() {
            return Stream.concat(Stream.of(question), answer.map(Answer::text).stream())
                    .anyMatch(side -> side.text().contains("<span data-formula"));
        }
    }

    /// @param code the answer's code, as HTML
    /// @param prints the code's output
    /// @param typed the candidate's answer; empty if the card takes no typed answer
    /// @param right whether that answer was correct; empty if the card takes no typed answer
    public record Answer(
            Html text,
            Optional<Html> code,
            Optional<String> prints,
            Optional<String> typed,
            Optional<Boolean> right,
            List<SelfRatingView.Grade> grades) {}

    /// The percentage of today's cards that are done.
    public int percent() {
        return done + left == 0 ? 100 : Math.round(100f * done / (done + left));
    }
}
