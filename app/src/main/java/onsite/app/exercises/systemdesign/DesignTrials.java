package onsite.app.exercises.systemdesign;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.text.Refusals;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.FinalMeasurement;
import onsite.systemdesign.interviewing.DesignHints;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Trial;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.ReadBack;

/// Runs the simulations that the candidate starts. Before each, the interviewer says the design back.
///
/// @param waits whether the interviewer then waits for the candidate to agree. A script has nobody to ask, so it goes
///     on with what was said back
record DesignTrials(boolean waits) {
    /// The room's forms send the field `review`.
    static DesignTrials of(Context context) {
        return new DesignTrials(context.formParam("review") != null);
    }

    /// Blocks until it's this run's turn, and then for up to a few seconds.
    ///
    /// @param dive empty for the busiest hour
    static SimulationOutcome simulate(DesignSession now, CandidateDesign design, Optional<DeepDiveQuestion> dive) {
        var simulator = new DesignSimulator(now.interview(), now.scale(), design);
        return SystemDesignType.SIMULATIONS.inTurn(
                () -> dive.map(simulator::run).orElseGet(simulator::peak));
    }

    static DesignHints hints(DesignSession now) {
        return new DesignHints(now, design -> simulate(now, design, Optional.empty()));
    }

    /// Runs a simulation, unless the candidate first has to agree to the design. Asking again is agreeing.
    Session<DesignEvent, DesignSession> start(Session<DesignEvent, DesignSession> session, Trial trial) {
        boolean agrees = session.state().review().pending().equals(Optional.of(trial));
        ReadBack review = session.state().review();
        if (waits && !agrees && review.isDue(trial)) {
            return session.append(review.begin(trial));
        }
        List<DesignEvent> confirmation = confirmation(session.state(), agrees);
        return switch (trial) {
            case PEAK -> runPeak(session.appendAll(confirmation));
            case FAULT -> runFault(session.appendAll(confirmation));
            case FINAL -> end(session, confirmation);
        };
    }

    private static List<DesignEvent> confirmation(DesignSession now, boolean wasAsked) {
        List<DesignEvent> events = new ArrayList<>();
        String news = wasAsked ? "" : now.review().sayBack();
        if (!news.isEmpty()) {
            events.add(DesignEvent.Talk.unprompted(Reply.of(Move.ANSWER, news)));
        }
        events.add(now.review().confirmation(wasAsked));
        return events;
    }

    /// An invalid drawing stays where it is, with its errors. Without any, or without a simulator, the questions go
    /// on.
    private Session<DesignEvent, DesignSession> runPeak(Session<DesignEvent, DesignSession> session) {
        var onward = new DesignEvent.Go(DesignPhase.DEEP_DIVE);
        if (!session.state().design().hasDrawn() || !session.state().isSimulated()) {
            return session.append(onward);
        }
        return run(session, Optional.empty()).map(ran -> ran.append(onward)).orElseGet(() -> cannotRun(session));
    }

    private Session<DesignEvent, DesignSession> runFault(Session<DesignEvent, DesignSession> session) {
        Optional<DeepDiveQuestion> dive =
                session.state().current().filter(each -> each.event().isPresent());
        if (dive.isEmpty()) {
            throw Refusals.invalid("Nothing to run", "This question has no simulation to run.");
        }
        return run(session, dive).orElseGet(() -> cannotRun(session).append(new DesignEvent.Go(DesignPhase.DESIGN)));
    }

    private static Session<DesignEvent, DesignSession> cannotRun(Session<DesignEvent, DesignSession> session) {
        return session.append(DesignEvent.Talk.unprompted(Reply.of(
                Move.ANSWER,
                session.state().design().hasDrawn()
                        ? "I can't run that drawing yet. Can you fix the error that the board shows?"
                        : "I need to see it drawn first. What does one request pass through?")));
    }

    /// @return empty if the design is invalid
    private Optional<Session<DesignEvent, DesignSession>> run(
            Session<DesignEvent, DesignSession> session, Optional<DeepDiveQuestion> dive) {
        DesignSession now = session.state();
        return now.design().drawn((_, _) -> {}).map(drawing -> {
            SimulationOutcome outcome = simulate(now, drawing, dive);
            String unmet = now.isRepair() ? drawing.hint(dive) : drawing.question(dive);
            Map<String, String> predicted =
                    dive.map(now.results()::predictionsFor).orElse(Map.of());
            return withNewTalk(session)
                    .append(new DesignEvent.Run(dive.map(DeepDiveQuestion::id).orElse(""), outcome, unmet, predicted));
        });
    }

    /// People talk and move parts while a simulation runs, which mustn't drop its result.
    private static Session<DesignEvent, DesignSession> withNewTalk(Session<DesignEvent, DesignSession> session) {
        Session<DesignEvent, DesignSession> latest = session.reloaded();
        boolean onlyTalkOrDrafts = latest.events().stream()
                .skip(session.events().size())
                .map(TimedEvent::event)
                .allMatch(each -> each instanceof DesignEvent.Talk
                        || each instanceof DesignEvent.Respond
                        || each instanceof DesignEvent.Simulate
                        || each instanceof DesignEvent.Observe
                        || each instanceof DesignEvent.Draw
                        || each instanceof DesignEvent.Note);
        return onlyTalkOrDrafts
                        && latest.state().drawing().equals(session.state().drawing())
                ? latest
                : session;
    }

    /// Simulates the final design, which takes seconds, and ends the interview. Stores all of that, or nothing.
    private Session<DesignEvent, DesignSession> end(
            Session<DesignEvent, DesignSession> session, List<DesignEvent> confirmation) {
        List<DesignEvent> events = new ArrayList<>(confirmation);
        if (session.state().isSimulated()) {
            events.add(SystemDesignType.SIMULATIONS.inTurn(() -> FinalMeasurement.of(session.after(confirmation))));
        }
        Session<DesignEvent, DesignSession> latest = withNewTalk(session);
        events.add(
                new DesignEvent.End(String.valueOf(latest.after(events).result().points())));
        return latest.appendAll(events);
    }
}
