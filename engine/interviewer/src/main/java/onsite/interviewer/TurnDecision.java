package onsite.interviewer;

import java.util.Optional;
import onsite.rubrics.Turn;

/// A model's decision about a candidate's message, if there is a model.
///
/// @param turn empty without a model, or if it failed
/// @param model its name; empty without a turn
/// @param failure why the model didn't decide, as a sentence; may be empty
public record TurnDecision(Optional<Turn> turn, String model, String failure) {
    public static final TurnDecision NONE = new TurnDecision(Optional.empty(), "", "");
}
