package onsite.systemdesign.conversation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.interviewer.Line;
import onsite.interviewer.SmallTalk;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.TurnRequest;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Builds the request that asks a language model what the interviewer does next.
///
/// The model gets the prepared questions without their answers, and private notes about the current step. It never
/// sees the reference drawing, or a fault that hasn't been asked about.
public final class DesignTurns {
    /// Stands for every question that the problem itself answers.
    static final String STATEMENT = "the-statement";

    private DesignTurns() {}

    /// @param message the candidate's new message; empty for the interview as it stands
    public static TurnRequest request(DesignSession now, String message) {
        var facts = new LinkedHashMap<String, String>();
        now.interview().facts(now.level()).forEach(fact -> facts.put(fact.id(), String.join(" ", fact.asks())));
        facts.put(STATEMENT, "Any other question that the statement itself answers.");
        var listener = new DesignListener(now);
        Set<String> lasting = new HashSet<>(listener.listenForAlways().keySet());
        lasting.addAll(List.of("page", "approach", "api", "tables"));
        if (now.hasRun()) {
            lasting.add(TurnRequest.WORK);
        }
        return new TurnRequest(
                        now.interview().problem(),
                        facts,
                        topics(now),
                        notes(now),
                        now.drawing().strip(),
                        conversation(now, message))
                .listeningFor(listener.listenFor())
                .withLasting(lasting)
                .withTranscribed(now.transcribed());
    }

    /// The same, with the clock and the simulation's finding.
    static TurnRequest request(DesignReplies moment, String message) {
        TurnRequest plain = request(moment.now(), message);
        var notes = new LinkedHashMap<>(plain.notes());
        moment.check().filter(_ -> moment.now().isSimulated()).ifPresent(check -> notes.put("judge", check.finding()));
        notes.put("clock", SmallTalk.timeLeft(moment.left()));
        return plain.withNotes(notes);
    }

    /// For checking the turn of an app, which may report a deep dive as covered before it's asked.
    public static TurnRequest withLaterDives(TurnRequest request, DesignSession now) {
        var topics = new LinkedHashMap<>(request.topics());
        for (DeepDiveQuestion dive : now.interview().deepDives(now.level())) {
            if (dive.event().isEmpty() && !now.discussion().wasAsked(dive)) {
                topics.put(DesignDiscussion.topic(dive), "");
            }
        }
        return request.withTopics(topics);
    }

    private static SequencedMap<String, String> notes(DesignSession now) {
        DesignInterview interview = now.interview();
        var notes = new LinkedHashMap<String, String>();
        notes.put("step", now.step().label() + ". The program asks about failures later, so bring up none yourself.");
        notes.put("moveOn", whatMovingOnDoes(now));
        notes.put(
                "page",
                "They see your notes under “What I heard”, and can correct them there. Saying something is enough, so"
                        + " never send them to a field or a button. On the whiteboard, they double-click to add a part,"
                        + " and drag from a dot on its edge to connect it.");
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
            notes.put("open question", now.scale().fill(now.fitted(dive).ask()));
            notes.put("strong answer", now.scale().fill(now.fitted(dive).strong()));
            notes.put("pace", "After at most six questions about this, move on.");
        });
        now.openInvariant().ifPresent(invariant -> {
            notes.put("strong answer", now.scale().fill(invariant.note()));
            notes.put("pace", "After at most two questions about this, move on.");
        });
        notes.put("simulator", simulator(now));
        notes.put("noted", new DesignListener(now).noted());
        notes.put("judge", judge(now));
        notes.values().removeIf(String::isBlank);
        return notes;
    }

    private static String judge(DesignSession now) {
        if (!now.isSimulated()) {
            return "Nothing runs or measures this design, so never offer to, and never say that it works or holds."
                    + " If no fact answers a question about the requirements, have them assume an answer and state it.";
        }
        return now.hasRun() && !now.design().hasChangedSinceRun()
                ? "“simulator” has what the simulator found. Explaining what it did and why is no help (0), as long as"
                        + " you don't name the fix."
                : "The current drawing hasn't been checked.";
    }

    private static String whatMovingOnDoes(DesignSession now) {
        if (now.review().pending().isPresent()) {
            return "The program has said their design back, and asks its open questions itself. Just note their"
                    + " answers, and acknowledge a correction. Once they agree that it's right, or want to go on, moving"
                    + " on runs the simulation.";
        }
        if (now.results().takesPredictions()) {
            return "It runs the simulation. Ask once for any prediction in listenFor that's missing, and move on as"
                    + " soon as they've given them all.";
        }
        if (now.discussed()
                .filter(dive -> !dive.isGrowth() && now.results().failed(dive))
                .isPresent()) {
            return "It runs the simulation again if they've changed the design, in words or on the board, and"
                    + " otherwise opens the next question.";
        }
        return switch (now.step()) {
            case CLARIFY, ESTIMATE -> "It opens the next stage. They may also start drawing at any time.";
            case DESIGN ->
                (now.isSimulated()
                                ? "The program says their design back, and tests it."
                                : "It opens the first deep dive.")
                        + " Move on when they say that it's done.";
            case DEEP_DIVE, WRAP_UP ->
                now.isWrappingUp() && now.openInvariant().isEmpty()
                        ? "Nothing. They end the interview with a button."
                        : "It opens the next question. Also move on once you have no more questions about this one.";
        };
    }

    private static SequencedMap<String, String> topics(DesignSession now) {
        var topics = new LinkedHashMap<String, String>();
        Optional<DeepDiveQuestion> open = now.discussed();
        if (open.isPresent()) {
            TurnRequest.topics(AnswerType.DESIGN_DIVE.rubric(), now.level())
                    .forEach((id, probe) -> topics.put(id, "For the open question: " + probe));
        } else {
            topics.put(DesignDiscussion.DESIGN, "How does the design work, and why this one?");
        }
        topics.put(DesignDiscussion.API, DesignDiscussion.API_QUESTION);
        topics.put(DesignDiscussion.DATA, DesignDiscussion.DATA_QUESTION);
        return topics;
    }

    /// How it runs the design, and what it found; may be empty.
    private static String simulator(DesignSession now) {
        List<String> parts = new ArrayList<>();
        if (now.hasRun() || now.review().pending().isPresent()) {
            now.design().understood().ifPresent(design -> {
                parts.add("How the simulator runs it:\n" + new RouteWording(design, now.scale()).all());
                design.decisions().forEach(each -> parts.add(each.sentence()));
            });
        }
        now.discussed()
                .ifPresent(dive -> now.results().last(dive).ifPresent(run -> {
                    parts.add("Simulated: " + now.results().result(dive, run) + " "
                            + now.results().cause(run));
                    now.design()
                            .drawn((_, _) -> {})
                            .flatMap(design -> design.limit(run.outcome()))
                            .ifPresent(parts::add);
                }));
        return String.join("\n", parts);
    }

    /// The API and the tables, as far as the candidate wrote them into their fields or on the drawing.
    private static List<Exchange> noteFields(DesignSession now) {
        return Stream.of(
                        new Exchange(DesignDiscussion.API_QUESTION, now.written(DesignDiscussion.API)),
                        new Exchange(DesignDiscussion.DATA_QUESTION, now.written(DesignDiscussion.DATA)),
                        new Exchange(
                                "What did you write on your drawing?", new DrawingAnnotations(now.drawing()).all()))
                .filter(each -> !each.candidate().isBlank())
                .toList();
    }

    /// The note fields come first, so that the model can quote from them.
    public static List<Exchange> conversation(DesignSession now, String message) {
        List<Exchange> conversation = new ArrayList<>(noteFields(now));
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
