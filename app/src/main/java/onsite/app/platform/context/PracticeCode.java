package onsite.app.platform.context;

import java.util.Optional;
import onsite.exercise.Submission;

/// The code in the shared editor, outside a mock round.
///
/// @param stage 1-based
/// @param code empty if the editor is blank
/// @param edited false while it's the starter code
public record PracticeCode(int stage, Optional<Submission> code, boolean edited) {
    /// For an exercise without an editor.
    public static final PracticeCode NONE = new PracticeCode(1, Optional.empty(), false);

    public Optional<Submission> ownCode() {
        return edited ? code : Optional.empty();
    }
}
