package onsite.app.platform.modelclient;

import java.util.Optional;

/// The view model of `check.jte`.
///
/// @param result whether the model passed; empty if it hasn't taken the check lately
/// @param trouble why the last check got no result, as a sentence; may be empty
/// @param needsYes whether the check has to wait until the candidate allows a remote model
public record CheckView(Optional<Boolean> result, boolean running, String trouble, boolean needsYes) {

    public boolean passed() {
        return result.orElse(false);
    }
}
