package onsite.app.platform.answers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.debrief.Timeline;
import onsite.debrief.Tool;
import onsite.exercise.interview.Level;

/// Tells a mock round's debrief about an interview that ran on its own page.
public interface RoomAnswerSource {

    /// @param task the question, with what a reader needs to know about it
    /// @param level that it was held at, which may differ from the candidate's target
    /// @param tools for the coach
    record Interview(String task, Level level, Timeline timeline, List<Tool> tools) {}

    /// Empty if the item is of another type, or its interview isn't over.
    Optional<Interview> record(UserContext user, RoundExerciseState item);

    /// Starts a copy of the interview as it was just before a moment.
    ///
    /// @param round the id of the mock round that the copy belongs to
    /// @return the copy's URL; empty for an item of another type
    Optional<String> retry(UserContext user, RoundExerciseState item, Instant moment, String round);
}
