package onsite.app.exercises.systemdesign;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.modelclient.ModelTurns;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.Session;
import onsite.app.platform.store.SerialTaskRunner;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.TurnLoop;
import onsite.interviewer.TurnResult;
import onsite.interviewer.Utterance;
import onsite.systemdesign.conversation.DesignPolicy;
import onsite.systemdesign.conversation.DesignTurns;
import onsite.systemdesign.conversation.DrawingCheck;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Has the interviewer of a design take one turn. Stores nothing.
///
/// @param now the session's state, without a message that's being corrected
record DesignTurn(
        AppContext app,
        SerialTaskRunner simulations,
        Context context,
        Session<DesignEvent, DesignSession> session,
        DesignSession now) {
    /// Blocks until the simulation and the model have replied.
    TurnResult replyTo(String text) {
        return loop(Utterance.of(text, context.formParam("spoken") != null)).reply();
    }

    /// @param quiet whether the candidate has stopped speaking
    /// @return empty if there's no reason to speak up
    Optional<TurnResult> interject(boolean quiet) {
        return loop(Utterance.PAUSE).interject(quiet);
    }

    private TurnLoop loop(Utterance said) {
        Duration left = Duration.ofMinutes(DesignSessionType.minutes(app.user(context), session))
                .minus(now.used(app.now()));
        var policy = new DesignPolicy(
                now, left, app.understanding(), () -> simulations.inTurn(() -> DrawingCheck.of(now)), said, "");
        return new TurnLoop(policy, model(policy.message()));
    }

    /// How long ago each of the model's failures was.
    static List<Duration> failureAges(AppContext app, Session<DesignEvent, DesignSession> session) {
        return session.events().stream()
                .filter(each -> each.event() instanceof DesignEvent.Talk talk
                        && !talk.failure().isEmpty())
                .map(each -> Duration.between(each.at(), app.now()))
                .toList();
    }

    private TurnLoop.Model model(CandidateMessage message) {
        TurnLoop.Model model = ModelTurns.of(
                context, app.model(context), RoundState.subject(now.mockRound()), message, failureAges(app, session));
        return ModelTurns.isGiven(context)
                ? request -> model.decide(() -> DesignTurns.withLaterDives(request.get(), now))
                : model;
    }
}
