package onsite.app.platform.context;

import java.util.Optional;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.html.Html;
import onsite.exercise.ExerciseId;

/// The parts of a running mock round that an exercise's page shows.
///
/// @param round its id
/// @param head the round's whole header
/// @param controls the clock and its buttons, for a page with a header of its own
/// @param talk the conversation
/// @param ending the dialog that asks before the end
/// @param isLedByModel false if the candidate moves the round on with the page's buttons
public record RoundPanel(String round, Html head, Html controls, Html talk, Html ending, boolean isLedByModel) {
    /// Lets exercises show the interviewer without depending on it.
    public interface Source {
        /// Empty unless the round is running, and its interviewer is discussing this exercise.
        Optional<RoundPanel> find(AppContext app, UserContext user, String round, ExerciseId exercise);

        /// The debrief of a finished mock round that consists of this one exercise; otherwise empty.
        Optional<DebriefParts> debrief(AppContext app, UserContext user, String round);

        /// Quotes the help that the interviewer gave, for a debrief; may be empty.
        Html help(AppContext app, UserContext user, String round);
    }
}
