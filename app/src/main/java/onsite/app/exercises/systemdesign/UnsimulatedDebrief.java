package onsite.app.exercises.systemdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.exercise.ExerciseInfo;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The view model of a pasted question's debrief. It has no simulation and no strong answers.
///
/// @param picture the final design; empty if nothing was drawn
/// @param rating empty if the question is gone, or was rated since this interview began
public record UnsimulatedDebrief(
        DebriefView shared,
        DesignSession over,
        Optional<DesignCanvas> picture,
        Optional<DebriefParts> parts,
        Optional<SelfRatingView> rating) {
    static UnsimulatedDebrief of(
            Session<DesignEvent, DesignSession> session, UserContext user, Optional<DebriefParts> parts) {

        DesignSession over = session.state();
        Optional<ExerciseInfo> exercise =
                user.exercises().find(session.store().format().exercise());
        List<DebriefView.Link> links = exercise.stream()
                .map(it -> new DebriefView.Link("Try again", ExerciseRegistry.address(it.id()), ""))
                .toList();
        DebriefView shared = DebriefView.of(DesignDebrief.subject(over), session.score(), links);
        boolean hasDrawn = over.design().hasDrawn();
        Optional<SelfRatingView> rating = exercise.filter(it -> user.practice()
                        .now()
                        .of(it.id())
                        .filter(done -> !done.at().isBefore(over.began()))
                        .isEmpty())
                .map(it -> PastedDesignPages.rating(user, it));
        return new UnsimulatedDebrief(
                shared,
                over,
                hasDrawn ? Optional.of(DesignCanvas.inInterview(over.board(), "", Map.of())) : Optional.empty(),
                parts,
                rating);
    }

    /// The facts that the interviewer would have given, but never did. If a model led, it may have.
    public List<String> untold() {
        return over.interview().facts().stream()
                .filter(fact -> !over.confirmed().contains(fact))
                .map(HiddenRequirement::confirmed)
                .filter(text -> !text.isBlank())
                .toList();
    }
}
