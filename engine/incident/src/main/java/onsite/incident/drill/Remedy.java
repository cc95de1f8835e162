package onsite.incident.drill;

import java.util.Optional;
import java.util.regex.Pattern;

/// An action that a drill's author has tried, good or bad.
///
/// @param like a regular expression for the words of all actions that count as this one
/// @param damage that it does, although no request fails because of it
/// @param line in the drill's file
public record Remedy(
        Action action, Optional<String> like, Effect effect, Optional<String> damage, String says, int line) {
    /// Without `like`, any value of a setting counts that changes it in the same direction.
    ///
    /// @param start how the shop is set up when the pager rings
    boolean covers(Action done, Configuration start) {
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
        if (action.verb() == Verb.SET && done.target().equals(action.target())) {
            int before = start.value(action.setting(), action.place());
            return Integer.signum(done.value() - before) == Integer.signum(action.value() - before);
        }
        Service only = action.verb() == Verb.RESTART ? Service.of(action.target()) : null;
        return only != null && only.servers() == 1 && done.target().equals(only.server(1));
    }
}
