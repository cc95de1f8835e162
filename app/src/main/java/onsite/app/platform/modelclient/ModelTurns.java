package onsite.app.platform.modelclient;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.app.platform.web.FormParams;
import onsite.exercise.interview.Level;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.TurnDecision;
import onsite.interviewer.TurnLoop;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// Gets a model's decision about a candidate's message. It comes with the message from an app that holds the interview,
/// or from the model in Setup.
public final class ModelTurns {
    private static final int TURN_MAX = 10_000;

    /// Nobody should wait for a model that keeps failing, so the built-in interviewer takes over for a while.
    private static final Duration COOLDOWN = Duration.ofMinutes(15);

    private static final int FAILURES_MIN = 2;

    private ModelTurns() {}

    /// Uses the form's `turn` field, or else blocks until the model in Setup replies or runs out of time. Don't
    /// use it in a transaction.
    ///
    /// @param subject what the request counts toward, such as `round/ID`
    /// @param failureAges how long ago each of the model's failures in this interview was
    public static TurnLoop.Model of(
            Context form, ModelAccess access, String subject, CandidateMessage message, List<Duration> failureAges) {
        if (isGiven(form)) {
            return request -> {
                String given = FormParams.optionalText(form, "turn", TURN_MAX);
                return new TurnDecision(
                        Optional.of(
                                request.get().check(given).map(Turn::asExamined).orElse(Turn.NONE)),
                        "your assistant",
                        "");
            };
        }
        if (keepsFailing(failureAges) || message.onlyAsksForTime()) {
            return TurnLoop.Model.NONE;
        }
        return request -> access.interviewer(subject)
                .map(model -> ask(model, request.get()))
                .map(ModelTurns::withCountingNotes)
                .orElse(TurnDecision.NONE);
    }

    private static TurnDecision withCountingNotes(TurnDecision decision) {
        return new TurnDecision(decision.turn().map(Turn::asExamined), decision.model(), decision.failure());
    }

    public static boolean keepsFailing(List<Duration> failureAges) {
        return failureAges.stream().filter(age -> age.compareTo(COOLDOWN) < 0).count() >= FAILURES_MIN;
    }

    /// Whether an app has sent its decision with the message.
    public static boolean isGiven(Context form) {
        return !FormParams.field(form, "turn").isBlank();
    }

    /// A typical request. Setup shows it, and tests a server with it.
    /// Its exercise isn't one of Onsite's, because it shows the approach.
    public static TurnRequest sample() {
        var facts = new LinkedHashMap<String, String>();
        facts.put("0", "Can the log be empty? The log has at least one line.");
        facts.put("1", "Are the lines sorted? The lines come in no particular order.");
        var notes = new LinkedHashMap<String, String>();
        notes.put("approach", "Go through the lines once, and keep the largest timestamp of an error.");
        return new TurnRequest(
                "Given the lines of a log, return the time of the latest error.",
                facts,
                TurnRequest.topics(AnswerType.APPROACH.rubric(), Level.SENIOR),
                notes,
                "",
                List.of(new Exchange("What would you like to know first?", "Do the lines come in order?")));
    }

    /// Blocks until the model replies or runs out of time.
    public static TurnDecision ask(LanguageModelClient model, TurnRequest request) {
        String name = model.server().model();
        try {
            return request.check(model.reply(List.of(new Message("user", request.text())), ReplyFormat.TURN))
                    .map(turn -> new TurnDecision(Optional.of(turn), name, ""))
                    .orElse(new TurnDecision(Optional.empty(), "", name + " didn't follow its instructions."));
        } catch (LanguageModelClient.Unavailable e) {
            return new TurnDecision(Optional.empty(), "", e.sentence());
        }
    }
}
