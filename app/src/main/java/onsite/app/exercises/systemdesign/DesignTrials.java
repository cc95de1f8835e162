package onsite.app.exercises.systemdesign;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.modelclient.ModelTurns;
import onsite.app.platform.modelclient.ReplyFormat;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.Session;
import onsite.app.platform.store.SerialTaskRunner;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Evidence;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.rubrics.RouteNotes;
import onsite.rubrics.RouteRequest;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.conversation.DrawingCheck;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.FinalMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Trial;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.ReadBack;

/// Moves a design interview on. Before a simulation, a model takes notes on the design, and the interviewer says it
/// back.
///
/// @param waits whether the interviewer then waits for the candidate to agree. A script has nobody to ask, so it goes
///     on with what was said back
record DesignTrials(AppContext app, SerialTaskRunner simulations, boolean waits) {
    /// The room's forms send the field `review`.
    static DesignTrials of(AppContext app, SerialTaskRunner simulations, Context context) {
        return new DesignTrials(app, simulations, context.formParam("review") != null);
    }

    /// Does whatever comes next, for a candidate who has said so.
    void moveOn(Session<DesignEvent, DesignSession> session) {
        DesignSession now = session.state();
        Optional<Trial> pending = now.review().pending();
        if (pending.isPresent()) {
            start(session, pending.get());
            return;
        }
        switch (now.step()) {
            case CLARIFY ->
                session.append(new DesignEvent.Go(
                        now.isSimulated() && now.sheet().hasAllEstimates()
                                ? DesignPhase.DESIGN
                                : DesignPhase.ESTIMATE));
            case ESTIMATE -> session.append(new DesignEvent.Go(DesignPhase.DESIGN));
            case DESIGN, DEEP_DIVE, WRAP_UP -> leaveQuestion(session);
        }
    }

    private void leaveQuestion(Session<DesignEvent, DesignSession> before) {
        boolean failed = before.state()
                .discussed()
                .filter(dive -> !dive.isGrowth() && before.state().results().failed(dive))
                .isPresent();
        Session<DesignEvent, DesignSession> session = failed ? withNotes(before) : before;
        DesignSession now = session.state();
        boolean isUntried = now.discussed()
                .filter(dive ->
                        dive.event().isPresent() && now.results().last(dive).isEmpty())
                .isPresent();
        if (now.design().understood().isPresent()
                && (isUntried || (failed && now.design().hasChangedSinceRun()))) {
            start(session, Trial.FAULT);
        } else if (now.step() == DesignPhase.DESIGN) {
            start(session, Trial.PEAK);
        } else if (!now.isWrappingUp() || now.openInvariant().isPresent()) {
            session.append(new DesignEvent.Next());
        }
    }

    /// Runs a simulation, unless the candidate first has to agree to the design. Asking again is agreeing.
    Session<DesignEvent, DesignSession> start(Session<DesignEvent, DesignSession> before, Trial trial) {
        boolean agrees = before.state().review().pending().equals(Optional.of(trial));
        Session<DesignEvent, DesignSession> session = agrees ? before : withNotes(before);
        ReadBack review = session.state().review();
        if (waits && !agrees && review.isDue(trial)) {
            return session.append(review.begin(trial));
        }
        List<DesignEvent> confirmation = confirmation(session.state(), agrees);
        return switch (trial) {
            case PEAK -> runPeak(confirmed(session, confirmation));
            case FAULT -> runFault(confirmed(session, confirmation));
            case FINAL -> end(session, confirmation);
        };
    }

    private static Session<DesignEvent, DesignSession> confirmed(
            Session<DesignEvent, DesignSession> session, List<DesignEvent> confirmation) {
        Session<DesignEvent, DesignSession> after = session.appendAll(confirmation);
        new DesignDrafts(after).followEstimates();
        return after;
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

    /// Blocks until the model in Setup has replied. If it fails, the earlier notes or the guesses stand.
    Session<DesignEvent, DesignSession> withNotes(Session<DesignEvent, DesignSession> session) {
        ModelAccess access = app.languageModels().of(session.store().journal().person());
        Optional<LanguageModelClient> model =
                access.noteTaker(RoundState.subject(session.state().mockRound()));
        if (model.isEmpty()
                || !session.state().review().needsNotes()
                || ModelTurns.keepsFailing(DesignTurn.failureAges(app, session))) {
            return session;
        }
        RouteRequest request = session.state().review().request();
        Optional<RouteNotes> notes;
        try {
            notes = request.check(model.get().inBackground(ReplyFormat.JSON).reply(List.of(request.text())));
        } catch (LanguageModelClient.Unavailable _) {
            notes = Optional.empty();
        }
        Session<DesignEvent, DesignSession> latest = withNewTalk(session);
        return notes.map(it -> latest.append(new DesignEvent.Trace(it, Evidence.Source.NOTED)))
                .orElse(latest);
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
        return session.append(DesignEvent.Talk.unprompted(
                Reply.of(Move.ANSWER, DrawingCheck.of(session.state()).objection())));
    }

    /// @return empty if the design is invalid
    private Optional<Session<DesignEvent, DesignSession>> run(
            Session<DesignEvent, DesignSession> session, Optional<DeepDiveQuestion> dive) {
        DesignSession now = session.state();
        return now.design().drawn((_, _) -> {}).map(drawing -> {
            var simulator = new DesignSimulator(now.interview(), now.scale(), drawing);
            SimulationOutcome outcome =
                    simulations.inTurn(() -> dive.map(simulator::run).orElseGet(simulator::peak));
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
            events.add(simulations.inTurn(() -> FinalMeasurement.of(session.after(confirmation))));
        }
        Session<DesignEvent, DesignSession> latest = withNewTalk(session);
        events.add(
                new DesignEvent.End(String.valueOf(latest.after(events).result().points())));
        return latest.appendAll(events);
    }
}
