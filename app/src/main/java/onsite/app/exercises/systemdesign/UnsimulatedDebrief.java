package onsite.app.exercises.systemdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AdviceParts;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.modelclient.TokenUsage;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.Session;
import onsite.exercise.ExerciseInfo;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The view model of a pasted question's debrief. It has no points and no strong answers.
///
/// @param picture the final design; empty if nothing was drawn
/// @param rating empty if the question is gone, or was rated since this interview began
public record UnsimulatedDebrief(
        DebriefView shared,
        DesignSession over,
        Optional<DesignCanvas> picture,
        Optional<AdviceParts> advice,
        Optional<SelfRatingView> rating) {
    static UnsimulatedDebrief of(
            Session<DesignEvent, DesignSession> session,
            UserContext user,
            MockRoundLinker rounds,
            Optional<AdviceParts> advice) {
        DesignSession over = session.state();
        Optional<ExerciseInfo> exercise =
                user.exercises().find(session.store().format().exercise());
        List<DebriefView.Link> links = exercise.stream()
                .map(it -> new DebriefView.Link("Try again", ExerciseRegistry.address(it.id()), ""))
                .toList();
        DebriefView plain = DebriefView.of(DesignDebrief.subject(over), session.score(), over.guess(), links);
        boolean hasDrawn = over.design().hasDrawn();
        DebriefView shared = rounds.withWords(over.mockRound(), plain, 0)
                .withNote(hasDrawn ? "" : "You can't get a yes without a drawing.")
                .withUsage(TokenUsage.of(user.journal(), RoundState.subject(over.mockRound())));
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
                advice,
                rating);
    }

    /// The facts that the interviewer would have given, but never did.
    public List<String> untold() {
        return over.interview().facts().stream()
                .filter(fact -> !over.confirmed().contains(fact))
                .map(HiddenRequirement::confirmed)
                .filter(text -> !text.isBlank())
                .toList();
    }
}
