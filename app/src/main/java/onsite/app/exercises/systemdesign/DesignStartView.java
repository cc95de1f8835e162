package onsite.app.exercises.systemdesign;

import java.util.Optional;
import onsite.app.platform.lifecycle.SessionStartView;
import onsite.exercise.interview.Level;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.session.DesignSession;

/// The view model of a design interview's start page.
///
/// @param pasted empty for a built-in question
public record DesignStartView(
        DesignInterview interview,
        SessionStartView<DesignSession> start,
        Level targetLevel,
        Optional<PastedDesignView> pasted) {
    /// The level that the primary button starts: the last one used, or else the candidate's target.
    public Level level() {
        return start.recent().isEmpty()
                ? targetLevel
                : start.recent().getFirst().state().level();
    }

    /// Describes the system's scale at a level. The exact numbers are drawn anew each time.
    public String size(Level level) {
        return switch (level) {
            case JUNIOR -> "An early-stage product, where a few machines are enough";
            case MID -> "An established product, with easier deep dives";
            case SENIOR -> "An established product, with thousands of requests a second";
            case STAFF -> "A global product, which has to survive losing a region";
        };
    }
}
