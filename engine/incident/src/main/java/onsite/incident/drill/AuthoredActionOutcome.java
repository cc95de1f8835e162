package onsite.incident.drill;

import java.util.Optional;
import java.util.regex.Pattern;

/// An action that the drill's author anticipated, with its effect, good or bad.
///
/// @param like a regular expression for other commands that count as this one
/// @param damage collateral damage that fails no request
/// @param line in the drill's file
public record AuthoredActionOutcome(
        OperatorAction action,
        Optional<String> like,
        ActionEffect effect,
        Optional<String> damage,
        String says,
        int line) {
    /// Whether an action counts as this one. Without `like`, any value that moves a setting in the same direction
    /// does.
    ///
    /// @param start the shop's configuration when the alert fires
    boolean covers(OperatorAction done, ShopConfiguration start) {
        if (done.equals(action)) {
            return true;
        }
        if (like.isPresent()) {
            return Pattern.compile(like.get(), Pattern.CASE_INSENSITIVE | Pattern.DOTALL)
                    .matcher(done.words())
                    .matches();
        }
        if (done.verb() != action.verb()) {
            return false;
        }
        if (action.verb() == ActionType.SET && done.target().equals(action.target())) {
            int before = start.value(action.setting(), action.place());
            return Integer.signum(done.value() - before) == Integer.signum(action.value() - before);
        }
        ShopService only = action.verb() == ActionType.RESTART ? ShopService.of(action.target()) : null;
        return only != null && only.servers() == 1 && done.target().equals(only.server(1));
    }
}
