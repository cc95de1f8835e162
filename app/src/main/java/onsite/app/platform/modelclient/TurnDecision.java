package onsite.app.platform.modelclient;

import io.javalin.http.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.app.platform.web.FormParams;
import onsite.exercise.interview.Level;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// A model's decision about a candidate's message, if there is a model. It comes with the message from an app that
/// holds the interview, or from the model in Setup.
///
/// @param turn empty without a model, or if it failed; the plain interviewer then answers
/// @param model its name, to label questions in its own words; empty without a turn
/// @param failure why the model didn't decide, as a sentence; may be empty
public record TurnDecision(Optional<Turn> turn, String model, String failure) {
    public static final TurnDecision PLAIN = new TurnDecision(Optional.empty(), "", "");

    private static final int TURN_MAX = 10_000;

    /// Uses the form's `turn` field, or else blocks until the model in Setup replies or runs out of time. Don't
    /// call it in a transaction.
    public static TurnDecision of(Context form, LanguageModelSettings settings, Supplier<TurnRequest> request) {
        String given = FormParams.optionalText(form, "turn", TURN_MAX);
        if (!given.isBlank()) {
            return new TurnDecision(Optional.of(request.get().check(given).orElse(Turn.NONE)), "your assistant", "");
        }
        return settings.get().map(model -> ask(model, request.get())).orElse(PLAIN);
    }

    /// The model's name if it worded this probe; empty for a prepared one.
    public String author(Turn.Probe probe) {
        return turn.flatMap(Turn::probe).filter(probe::equals).isPresent() ? model : "";
    }

    /// A typical request. Setup shows it, and tests a server with it: a model that can say hello may still think too
    /// long about this. Its exercise isn't one of Onsite's, because it shows the approach.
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
            return request.check(model.reply(List.of(new Message("user", request.text()))))
                    .map(turn -> new TurnDecision(Optional.of(turn), name, ""))
                    .orElse(new TurnDecision(Optional.empty(), "", name + " didn't follow its instructions."));
        } catch (LanguageModelClient.Unavailable e) {
            return new TurnDecision(Optional.empty(), "", e.sentence());
        }
    }
}
