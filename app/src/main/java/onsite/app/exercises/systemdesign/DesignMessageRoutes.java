package onsite.app.exercises.systemdesign;

import static onsite.app.platform.whiteboard.DiagramFormEdits.text;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.session.Session;
import onsite.app.platform.session.SessionRunner;
import onsite.app.platform.store.SerialTaskRunner;
import onsite.app.platform.web.FormParams;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Line;
import onsite.interviewer.Observation;
import onsite.interviewer.Topic;
import onsite.interviewer.TurnResult;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.ReadBack;

/// Routes for talking to the interviewer of a design.
record DesignMessageRoutes(AppContext app, SerialTaskRunner simulations) {
    private static final int CHARACTERS_MAX = 5_000;

    void addTo(RoutesConfig routes, SessionRunner<DesignEvent, DesignSession> runner) {
        runner.post(routes, "/say", this::say);
        routes.post(runner.path("/observe"), context -> observe(context, runner.load(context)));
    }

    /// With the field `correct`, the text replaces the latest message.
    private void say(Context context, Session<DesignEvent, DesignSession> session) {
        String text = FormParams.text(context, "text", CHARACTERS_MAX);
        List<DesignEvent> events = new ArrayList<>();
        if (context.formParam("correct") != null) {
            checkCorrectable(session, FormParams.field(context, "correct"));
            events.add(new DesignEvent.Withdraw());
        }
        DesignSession now = events.isEmpty() ? session.state() : session.after(events);
        TurnResult turn = new DesignTurn(app, simulations, context, session, now).replyTo(text);

        // A reply takes seconds, in which the page may save a drawing. That mustn't drop the message.
        Session<DesignEvent, DesignSession> latest = session.reloaded();
        boolean isSpeech = context.formParam("spoken") != null && events.isEmpty();
        events.addAll(isSpeech ? asSpeech(turn, latest.state()) : DesignEvent.of(turn, now));
        boolean repeated = latest.state().lines().stream()
                .skip(session.state().lines().size())
                .anyMatch(line -> line.byCandidate() && line.words().equals(text));
        if (!repeated && !latest.state().isOver()) {
            append(latest, events, turn);
        }
    }

    /// The pieces of a spoken explanation grow into one message, until the interviewer replies.
    private static List<DesignEvent> asSpeech(TurnResult turn, DesignSession now) {
        String earlier = now.transcript()
                .all()
                .unfinished()
                .map(Line::words)
                .filter(words -> turn.reply().topic() instanceof Topic.Unfinished && words.length() < CHARACTERS_MAX)
                .orElse("");
        List<DesignEvent> events = new ArrayList<>();
        if (!earlier.isEmpty()) {
            events.add(new DesignEvent.Withdraw());
        }
        DesignEvent.of(turn, now)
                .forEach(event -> events.add(event instanceof DesignEvent.Talk talk ? talk.asSpeech(earlier) : event));
        return events;
    }

    /// Stores a turn, and does what the candidate asked for in it.
    private void append(Session<DesignEvent, DesignSession> before, List<DesignEvent> events, TurnResult turn) {
        var trials = new DesignTrials(app, simulations, true);
        Session<DesignEvent, DesignSession> session = before.appendAll(events);
        boolean movesOn = !turn.heard().all(Observation.MoveOn.class).isEmpty();
        if (session.state().review().pending().isPresent()) {
            // An answer to a question is already noted. Other words may correct the routes.
            boolean onlyAnswers = !turn.heard().all(Observation.Setting.class).isEmpty();
            boolean isListening =
                    session.state().transcript().all().unfinished().isPresent();
            session = onlyAnswers || isListening || movesOn ? session : trials.withNotes(session);
            ReadBack review = session.state().review();
            // Answering one question doesn't pass over the next.
            movesOn &= !(onlyAnswers && review.hasQuestion());
            if (!movesOn && review.differsFrom(before.state())) {
                session = session.append(DesignEvent.Talk.unprompted(review.resume(before.state())));
            }
        }
        if (movesOn) {
            trials.moveOn(session);
        }
        if (!session.reloaded()
                .state()
                .sheet()
                .estimates()
                .equals(before.state().sheet().estimates())) {
            new DesignDrafts(before).followEstimates();
        }
    }

    /// @param line the message's index in the transcript
    private static void checkCorrectable(Session<DesignEvent, DesignSession> session, String line) {
        List<Line> lines = session.state().lines();
        OptionalInt latest = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).byCandidate())
                .max();
        boolean movedOn = session.events().reversed().stream()
                .map(TimedEvent::event)
                .takeWhile(event -> !event.isMessage())
                .anyMatch(event -> event instanceof DesignEvent.Go
                        || event instanceof DesignEvent.Next
                        || event instanceof DesignEvent.Run
                        || event instanceof DesignEvent.Review
                        || event instanceof DesignEvent.Choose);
        if (movedOn || latest.isEmpty() || !line.equals(String.valueOf(latest.getAsInt()))) {
            throw Refusals.conflict("Too late", "You can only correct your latest message. Send it again instead.");
        }
    }

    /// The page calls this now and then, so that the interviewer can speak up. Responds with 204 if it didn't.
    private void observe(Context context, Session<DesignEvent, DesignSession> session) {
        Optional<TurnResult> turn = session.state().isOver()
                ? Optional.empty()
                : new DesignTurn(app, simulations, context, session, session.state())
                        .interject(context.formParam("quiet") != null);
        if (turn.isPresent()) {
            append(session, DesignEvent.of(turn.get(), session.state()), turn.get());
            context.redirect(session.address(), HttpStatus.SEE_OTHER);
        } else {
            context.status(HttpStatus.NO_CONTENT);
        }
    }
}
