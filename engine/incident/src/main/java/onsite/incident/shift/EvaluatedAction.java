package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;

/// A candidate's action, with its measured outcome.
///
/// @param journey the journey that the percentages refer to
/// @param before the percentage of bad requests; empty if there were no requests
/// @param after the same afterward, if there was time to measure it
/// @param note an explanation, in sentences
public record EvaluatedAction(
        OnCallShift.CompletedAction completed,
        Outcome outcome,
        UserJourney journey,
        Optional<Integer> before,
        Optional<Integer> after,
        String note) {

    public enum Outcome {
        FIXED,
        HELPED,
        /// Relieves the alert's journey at the expense of another: neither credit nor blame.
        TRADED,
        /// Reverts a mitigation, or prepares or completes a fix.
        TIDIED,
        RETURNED,
        NOTHING,
        HARMED;

        public boolean isWasted() {
            return this == RETURNED || this == NOTHING || this == HARMED;
        }

        public boolean isRelief() {
            return this == FIXED || this == HELPED;
        }
    }

    public int began() {
        return completed.began();
    }

    /// How many actions it took to remove the cause; 0 if none did.
    public static int tries(List<Outcome> outcomes) {
        return (int) outcomes.stream()
                .limit(outcomes.indexOf(Outcome.FIXED) + 1L)
                .filter(it -> it != Outcome.TIDIED)
                .count();
    }

    /// Whether an action reverts one of the earlier ones.
    public static boolean undoes(OperatorAction action, List<OperatorAction> earlier) {
        Optional<ActionType> opposite = switch (action.verb()) {
            case SWITCH_ON -> Optional.of(ActionType.SWITCH_OFF);
            case SWITCH_OFF -> Optional.of(ActionType.SWITCH_ON);
            case PUT_BACK -> Optional.of(ActionType.TAKE_OUT);
            case STOP_LIMITING -> Optional.of(ActionType.LIMIT);
            case DEPLOY -> Optional.of(ActionType.ROLL_BACK);
            case SET -> Optional.of(ActionType.SET);
            default -> Optional.empty();
        };
        return earlier.stream()
                .anyMatch(each -> opposite.equals(Optional.of(each.verb()))
                        && each.target().equals(action.target()));
    }

    /// Returns the collateral damage that doesn't show as failed requests.
    public static Optional<String> damage(Drill drill, OperatorAction action) {
        return drill.remedy(action).flatMap(AuthoredActionOutcome::damage).or(action::damage);
    }
}
