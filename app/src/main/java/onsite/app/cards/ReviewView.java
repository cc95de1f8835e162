package onsite.app.cards;

import java.util.List;
import java.util.Optional;
import onsite.app.practice.NextStep;
import onsite.app.practice.RateView;
import onsite.app.web.Html;

/// One card of the queue, or why there is none.
///
/// @param card empty when nothing is left for now
/// @param later when the next card is due, in words; empty if no card was ever seen
/// @param done cards answered today
/// @param left cards that are still to be answered today
/// @param next empty while there is a card
public record ReviewView(
        Optional<Asked> card, String later, int done, int left, Optional<NextStep> next, boolean undoable) {

    /// @param code of the question, marked up; empty if it has none
    /// @param typing whether it is answered by typing
    /// @param seen how often it was reviewed before, so that a form that is sent twice counts once
    /// @param since when it was asked, in milliseconds since 1970
    /// @param answer empty until it is asked for
    public record Asked(
            String id,
            String deck,
            Html question,
            Optional<Html> code,
            boolean typing,
            int seen,
            long since,
            Optional<Answer> answer) {}

    /// @param code of the answer, marked up
    /// @param prints what the code prints
    /// @param typed what the candidate wrote; empty when nothing was to be typed
    /// @param right whether that was it; empty when nothing was to be typed
    public record Answer(
            Html text,
            Optional<Html> code,
            Optional<String> prints,
            Optional<String> typed,
            Optional<Boolean> right,
            List<RateView.Grade> grades) {}

    /// Such as `3 of 15 done`.
    public String count() {
        if (done == 0) {
            return left == 0 ? "" : left + " for today";
        }
        return done + " of " + (done + left) + " done";
    }

    /// Of today's cards, in percent.
    public int percent() {
        return done + left == 0 ? 100 : Math.round(100f * done / (done + left));
    }
}
