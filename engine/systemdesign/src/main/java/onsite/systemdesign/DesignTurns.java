package onsite.systemdesign;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;
import onsite.systemdesign.DesignEvent.Intent;
import onsite.systemdesign.DesignEvent.ModelTurn;
import onsite.systemdesign.DesignSession.Line;

/// Asks a language model what the interviewer does next, and turns its decision into an event.
///
/// The model sees only what the candidate has seen, and the prepared questions without their answers.
public final class DesignTurns {
    /// Stands for every question that the problem itself answers.
    private static final String STATEMENT = "the-statement";

    private DesignTurns() {}

    /// @param message the candidate's new message; empty for the interview as it stands
    public static TurnRequest request(DesignSession now, String message) {
        var facts = new LinkedHashMap<String, String>();
        now.interview().facts(now.level()).forEach(fact -> facts.put(fact.id(), String.join(" ", fact.asks())));
        facts.put(STATEMENT, "Any other question that the statement itself answers.");
        return new TurnRequest(now.interview().problem(), facts, topics(now), work(now), conversation(now, message));
    }

    private static SequencedMap<String, String> topics(DesignSession now) {
        var topics = new LinkedHashMap<String, String>();
        Optional<DeepDiveQuestion> open = now.discussed();
        if (open.isPresent()) {
            String about = "Only for “%s”: "
                    .formatted(now.scale().fill(now.fitted(open.get()).ask()));
            TurnRequest.topics(AnswerType.DESIGN_DIVE.rubric(), now.level())
                    .forEach((id, probe) -> topics.put(id, about + probe));
        } else {
            topics.put(DesignDiscussion.DESIGN, "How does the design work, and why this one?");
        }
        topics.put(DesignDiscussion.API, DesignAnswers.API_QUESTION);
        topics.put(DesignDiscussion.DATA, DesignAnswers.DATA_QUESTION);
        for (DeepDiveQuestion dive : now.interview().deepDives(now.level())) {
            if (dive.event().isEmpty() && !now.discussion().wasAsked(dive)) {
                // Unfilled, because its numbers are facts that the candidate may not have asked for.
                topics.put(DesignDiscussion.topic(dive), "Asked later, so don't bring it up: " + dive.ask());
            }
        }
        return topics;
    }

    private static String work(DesignSession now) {
        return now.drawing().strip()
                + now.discussed()
                        .flatMap(dive -> now.last(dive).map(run -> "\nSimulated: " + now.result(dive, run)))
                        .orElse("");
    }

    /// The note fields come first, so that the model can quote from them.
    private static List<Exchange> conversation(DesignSession now, String message) {
        List<Exchange> conversation = new ArrayList<>(DesignAnswers.noteFields(now));
        List<String> asked = new ArrayList<>();
        for (Line line : now.lines()) {
            if (line.candidate()) {
                conversation.add(new Exchange(String.join(" ", asked), line.text()));
                asked.clear();
            } else {
                asked.add(line.text());
            }
        }
        conversation.add(new Exchange(String.join(" ", asked), message));
        return conversation;
    }

    /// @param intent what the candidate meant the message to be; it only counts if the model found neither a
    ///     question nor a claim in it
    public static DesignEvent.Say event(DesignSession now, String text, Intent intent, Turn turn, String model) {
        boolean asks = turn.probe().isEmpty() && (turn.isQuestion() || intent == Intent.ASK);
        return new DesignEvent.Say(
                text,
                turn.facts().stream().filter(id -> !id.equals(STATEMENT)).toList(),
                List.of(),
                turn.facts().contains(STATEMENT) ? now.interview().problem() : "",
                Optional.of(asks ? Intent.ASK : Intent.EXPLAIN),
                new ModelTurn(
                        model,
                        turn.unknown(),
                        turn.hint(),
                        turn.covered().stream().sorted().toList(),
                        turn.probe().map(Turn.Probe::topic).orElse(""),
                        turn.probe().map(Turn.Probe::question).orElse(""),
                        ""));
    }
}
