package onsite.app.exercises.systemdesign;

import static onsite.app.platform.whiteboard.DiagramFormEdits.text;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.modelclient.InterviewerSeat;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.session.Session;
import onsite.app.platform.session.SessionRunner;
import onsite.app.platform.web.FormParams;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.interviewing.DesignProbes;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Routes for talking in a design interview: messages, and the prepared lines of a guided round.
record DesignMessageRoutes(AppContext app) {
    private static final int CHARACTERS_MAX = 5_000;
    private static final int ID_MAX = 200;
    private static final String NO_HINT = "There are no more hints for this part.";

    void addTo(RoutesConfig routes, SessionRunner<DesignEvent, DesignSession> runner) {
        runner.post(routes, "/say", this::say);
        runner.post(routes, "/fact", DesignMessageRoutes::tellFact);
        runner.post(
                routes,
                "/probe",
                (_, session) -> new DesignProbes(session.state()).next().ifPresent(probe -> tell(session, probe)));
        runner.post(routes, "/hint", DesignMessageRoutes::hint);
        routes.post(runner.path("/observe"), context -> observe(context, runner.load(context)));
    }

    /// With the field `correct`, the text replaces the latest message. With `spoken`, the model waits until the
    /// candidate is quiet. With `turn`, an app holds the interview, and those are its words.
    private void say(Context context, Session<DesignEvent, DesignSession> session) {
        boolean isByApp = context.formParam("turn") != null;
        boolean isCorrection = context.formParam("correct") != null;
        boolean isSpeech = context.formParam("spoken") != null && !isCorrection;
        String text = isByApp
                ? FormParams.optionalText(context, "text", CHARACTERS_MAX)
                : FormParams.text(context, "text", CHARACTERS_MAX);
        String turn = Interviewer.spoken(FormParams.optionalText(context, "turn", CHARACTERS_MAX));
        Session<DesignEvent, DesignSession> after = DesignSeat.append(session, latest -> {
            List<DesignEvent> events = new ArrayList<>();
            if (isCorrection) {
                checkCorrectable(latest, FormParams.field(context, "correct"));
                events.add(new DesignEvent.Withdraw());
            }
            if (!text.isEmpty()) {
                events.add(DesignEvent.Talk.message(text, isSpeech));
            }
            if (isByApp) {
                int seen = latest.events().size() + latest.drafted().size() + events.size();
                events.add(new DesignEvent.Respond(turn, InterviewerSeat.APP, "", seen));
            }
            return events;
        });
        if (!isSpeech) {
            new DesignSeat(app, app.user(context), after).takeTurnIfDue();
        }
    }

    /// The question is a prepared one, so it mustn't pass for the candidate's own words.
    private static void tellFact(Context context, Session<DesignEvent, DesignSession> session) {
        DesignSession now = session.state();
        String id = FormParams.text(context, "id", ID_MAX);
        HiddenRequirement fact = now.interview().facts(now.level()).stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> Refusals.invalid("No such question", "Choose one of the questions on the page."));
        if (!now.hasAsked(fact)) {
            String words = "You picked “%s” %s"
                    .formatted(fact.asks().getFirst(), now.scale().fill(fact.answer()));
            tell(session, Reply.of(Move.ANSWER, words).withFacts(List.of(id)));
        }
    }

    /// The field `given` counts the hints that the page showed, so that a double click doesn't cost two.
    private static void hint(Context context, Session<DesignEvent, DesignSession> session) {
        String given = FormParams.field(context, "given");
        if (given.isEmpty()
                || given.equals(
                        String.valueOf(session.state().transcript().help().size()))) {
            tell(session, DesignTrials.hints(session.state()).next().orElse(Reply.of(Move.ANSWER, NO_HINT)));
        }
    }

    /// Never says the same thing twice in a row.
    private static void tell(Session<DesignEvent, DesignSession> session, Reply reply) {
        DesignSeat.append(
                session,
                latest -> latest.state().lines().getLast().words().equals(reply.words())
                        ? List.of()
                        : List.of(DesignEvent.Talk.unprompted(reply)));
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
                        || event instanceof DesignEvent.Simulate
                        || event instanceof DesignEvent.Review
                        || event instanceof DesignEvent.Choose);
        if (movedOn || latest.isEmpty() || !line.equals(String.valueOf(latest.getAsInt()))) {
            throw Refusals.conflict("Too late", "You can only correct your latest message. Send it again instead.");
        }
    }

    /// The page calls this for a model's words as they arrive, when the candidate stops speaking, and now and then.
    /// Responds with 204 if the model isn't speaking.
    private void observe(Context context, Session<DesignEvent, DesignSession> session) {
        var seat = new DesignSeat(app, app.user(context), session);
        if (seat.seat().stream(context)) {
            return;
        }
        if (seat.takeTurnIfDue() || seat.seat().isSpeaking()) {
            context.redirect(session.address(), HttpStatus.SEE_OTHER);
        } else {
            context.status(HttpStatus.NO_CONTENT);
        }
    }
}
