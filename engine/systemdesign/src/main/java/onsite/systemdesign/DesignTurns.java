package onsite.systemdesign;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import onsite.interviewer.Line;
import onsite.interviewer.SmallTalk;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.TurnRequest;

/// Builds the request that asks a language model what the interviewer does next.
///
/// The model gets the prepared questions without their answers, and private notes about the current step. It never
/// sees the reference drawing, or a deep dive that hasn't been asked.
public final class DesignTurns {
    /// Stands for every question that the problem itself answers.
    static final String STATEMENT = "the-statement";

    private DesignTurns() {}

    /// @param message the candidate's new message; empty for the interview as it stands
    public static TurnRequest request(DesignSession now, String message) {
        var facts = new LinkedHashMap<String, String>();
        now.interview().facts(now.level()).forEach(fact -> facts.put(fact.id(), String.join(" ", fact.asks())));
        facts.put(STATEMENT, "Any other question that the statement itself answers.");
        return new TurnRequest(
                now.interview().problem(), facts, topics(now), notes(now), work(now), conversation(now, message));
    }

    /// The same, with the clock and the simulation's finding.
    static TurnRequest request(DesignReplies moment, String message) {
        TurnRequest plain = request(moment.now(), message);
        var notes = new LinkedHashMap<>(plain.notes());
        moment.check().ifPresent(check -> notes.put("judge", check.finding()));
        notes.put("clock", SmallTalk.timeLeft(moment.left()));
        return new TurnRequest(
                plain.statement(), plain.facts(), plain.topics(), notes, plain.work(), plain.conversation());
    }

    /// For checking the turn of an app, which may report a deep dive as covered before it's asked.
    public static TurnRequest withLaterDives(TurnRequest request, DesignSession now) {
        var topics = new LinkedHashMap<>(request.topics());
        for (DeepDiveQuestion dive : now.interview().deepDives(now.level())) {
            if (dive.event().isEmpty() && !now.discussion().wasAsked(dive)) {
                topics.put(DesignDiscussion.topic(dive), "");
            }
        }
        return new TurnRequest(
                request.statement(), request.facts(), topics, request.notes(), request.work(), request.conversation());
    }

    private static SequencedMap<String, String> notes(DesignSession now) {
        DesignInterview interview = now.interview();
        var notes = new LinkedHashMap<String, String>();
        notes.put(
                "step",
                now.step().label()
                        + ". The candidate moves on with a button. The program asks about failures later, so bring up none yourself.");
        notes.put(
                "page",
                "An estimate counts once it's in its field. If they say a calculation with its result and unit,"
                        + " the program fills the field in and reads it back."
                        + " On the whiteboard, they double-click to add a part, and drag from a dot on its edge to connect it.");
        if (now.step().compareTo(DesignPhase.DESIGN) >= 0) {
            notes.put(
                    "approach",
                    interview.needs().stream()
                            .filter(RequestPathRequirement::isVital)
                            .map(need -> need.says() + ". " + need.hint())
                            .collect(Collectors.joining(" ")));
            notes.put("api", String.join("\n", interview.api()));
            notes.put("tables", String.join("\n", interview.data()));
        }
        now.discussed().ifPresent(dive -> {
            notes.put("strong answer", now.scale().fill(now.fitted(dive).strong()));
            notes.put("pace", "After at most six questions about this, send them on to the next question.");
        });
        now.openInvariant().ifPresent(invariant -> {
            notes.put("strong answer", now.scale().fill(invariant.note()));
            notes.put("pace", "After at most two questions about this, send them on to the next question.");
        });
        notes.put("judge", "The current drawing hasn't been checked.");
        return notes;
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
        return topics;
    }

    private static String work(DesignSession now) {
        return now.drawing().strip()
                + now.discussed()
                        .flatMap(dive -> now.last(dive).map(run -> "\nSimulated: " + now.result(dive, run)))
                        .orElse("");
    }

    /// The note fields come first, so that the model can quote from them.
    static List<Exchange> conversation(DesignSession now, String message) {
        List<Exchange> conversation = new ArrayList<>(DesignAnswers.noteFields(now));
        List<String> asked = new ArrayList<>();
        for (Line line : now.lines()) {
            if (line.byCandidate()) {
                conversation.add(new Exchange(String.join(" ", asked), line.words()));
                asked.clear();
            } else {
                asked.add(line.words());
            }
        }
        conversation.add(new Exchange(String.join(" ", asked), message));
        return conversation;
    }
}
