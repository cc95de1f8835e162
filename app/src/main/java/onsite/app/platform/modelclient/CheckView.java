package onsite.app.platform.modelclient;

import java.util.Optional;

/// The view model of `check.jte`.
///
/// @param result whether the model passed; empty if it hasn't taken the check lately
/// @param trouble why the last check got no result, as a sentence; may be empty
/// @param needsYes whether the check has to wait until the candidate allows a remote model
/// @param lacksTools whether the model is known not to call tools, so that it can't interview even with a pass
public record CheckView(
        Optional<Boolean> result, boolean running, String trouble, boolean needsYes, boolean lacksTools) {

    public boolean passed() {
        return result.orElse(false);
    }
}
