package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.interviewer.CountedHelp;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.migrations.designs.DesignEvents.Event;
import onsite.migrations.json.Json;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignPhase;

/// Applies the events of an interview from before format 228, and has its interviewer respond. It changes the events
/// that today's rules would take differently.
final class Replay {
    private final OldInterview session;
    private final DesignInterview interview;
    private final Transcript transcript;
    private final Event begin;
    private final Interviewer interviewer;
    private final EstimateGate gate;
    private final Discussion discussion;
    private final MatchedMessageReplies replies = new MatchedMessageReplies();
    private final CountedHelp help = new CountedHelp();
    private final Set<String> passed = new HashSet<>();
    private final Map<String, String> written = new HashMap<>();
    private DesignPhase step = DesignPhase.CLARIFY;
    private Optional<DeepDiveQuestion> current = Optional.empty();
    private Optional<Invariant> invariant = Optional.empty();
    private Optional<DiveRun> atPeak = Optional.empty();
    private boolean isOver;

    Replay(OldInterview session, Transcript transcript, Event begin) {
        this.session = session;
        this.transcript = transcript;
        this.begin = begin;
        interview = session.interview();
        interviewer = new Interviewer(session, transcript);
        gate = new EstimateGate(interview, session.level(), interviewer::say);
        discussion = new Discussion(session.level());
    }

    void run(List<Event> events) {
        NavigableMap<Integer, Event> kept = new TreeMap<>();
        for (int position = 0; position < events.size(); position++) {
            if (events.get(position).kind().equals("withdraw")) {
                withdrawLatest(kept);
            }
            kept.put(position, events.get(position));
        }
        kept.forEach((position, event) -> transcript.during(position, position == 0 ? this::open : () -> apply(event)));
    }

    /// Removes the latest message, and whatever came of it, unless that helped.
    private static void withdrawLatest(NavigableMap<Integer, Event> events) {
        for (int position : List.copyOf(events.descendingKeySet())) {
            Event event = Objects.requireNonNull(events.get(position));
            boolean isTalk = event.json().path("type").asText().equals("Talk");
            if (event.json().at("/reply/help").asInt() > 0) {
                ObjectNode unprompted = event.json().deepCopy().put("text", "");
                unprompted.withObjectProperty("reply").put("answer", "").putArray("facts");
                events.put(position, new Event(event.entry(), event.old(), unprompted));
            } else if (isTalk) {
                events.remove(position);
            } else if (event.kind().equals("dictate")) {
                events.remove(position);
                event.cancel();
            }
            if (isTalk && !event.json().path("text").asText().isEmpty()) {
                return;
            }
        }
    }

    private void open() {
        if (session.isRepair()) {
            step = DesignPhase.DESIGN;
            current = interview.dive(begin.text("dive"));
            interviewer.say(
                    current.map(dive -> session.fitted(dive).ask() + " ").orElse("") + "Fix your design first.");
        } else {
            interviewer.say(interview.opening());
        }
    }

    private void apply(Event event) {
        if (!isOver) {
            session.latest = event.entry().at();
        }
        switch (event.kind()) {
            case "talk" -> talk(event.json());
            case "say" -> answer(MatchedMessage.of(event.old()));
            case "estimate", "dictate" -> {
                session.estimates.put(event.text("id"), event.text("text"));
                interviewer.noticeSlips(session.grades(), () -> session.groundwork(session.estimates));
            }
            case "draw" -> draw(event.text("text"));
            case "note" ->
                written.putAll(Map.of(Discussion.API, event.text("api"), Discussion.DATA, event.text("data")));
            case "go" -> {
                moveTo(Json.read(event.json().path("step"), DesignPhase.class));
                if (step == DesignPhase.ESTIMATE) { // the interviewer may have sent them back
                    event.json().put("step", step.id());
                }
            }
            case "choose" ->
                session.walkthrough()
                        .hear(event.text("id"), event.text("text"), event.has("right"))
                        .ifPresent(answer -> {
                            interviewer.hearChoice(answer);
                            askNextQuestion();
                        });
            case "run" -> recordRun(event);
            case "next" -> next();
            case "measure" -> {
                session.measured.clear();
                event.json()
                        .path("outcomes")
                        .forEachEntry((key, outcome) ->
                                session.measured.put(key, Json.read(outcome, SimulationOutcome.class)));
            }
            case "end" -> {
                isOver = true;
                session.points = event.text("points");
            }
            case "rehearse" -> session.isRehearsal = true;
            default -> {}
        }
    }

    private void talk(JsonNode talk) {
        Reply reply = Json.read(talk.path("reply"), Reply.class);
        String text = talk.path("text").asText();
        session.asked.addAll(reply.facts());
        if (!text.isEmpty()) {
            discussion.hear(
                    text,
                    !talk.path("explains").asBoolean(),
                    talk.path("covered").valueStream().map(JsonNode::asText).toList(),
                    phase(),
                    scope());
            transcript.add(Line.candidate(text));
        }
        Optional.of(Line.of(reply, " ")).filter(line -> !line.words().isEmpty()).ifPresent(transcript::add);
        if (reply.help() > 0 && help.add(reply)) {
            session.countedHelp.add(session.latest);
        }
        noteProbe(reply);
    }

    private void answer(MatchedMessage message) {
        boolean afterMenu = transcript
                .last()
                .filter(line -> line.topic() instanceof Topic.Guess)
                .isPresent();
        session.asked.addAll(message.facts());
        discussion.hear(message.text(), message.asks(), message.covered(), phase(), scope());
        transcript.add(Line.candidate(message.text()));
        var then = new MatchedMessageReplies.Moment(
                session.converses(),
                facts(message.facts()).map(HiddenRequirement::answer).collect(Collectors.joining(" ")),
                facts(message.maybe()).map(fact -> fact.asks().getFirst()).toList(),
                afterMenu,
                scope(),
                session.scale()::fill,
                (covered, proposed, limit) -> discussion.nextProbe(scope(), phase(), covered, proposed, limit));
        for (Reply reply : replies.to(message, then)) {
            transcript.say(reply);
            noteProbe(reply);
        }
    }

    private Stream<HiddenRequirement> facts(List<String> ids) {
        return interview.facts(session.level()).stream().filter(fact -> ids.contains(fact.id()));
    }

    private void noteProbe(Reply reply) {
        if (reply.move() == Move.PROBE && reply.topic() instanceof Topic.Criterion criterion) {
            discussion.probed(scope(), phase(), new Probe(criterion.id(), reply.words()));
        }
    }

    private boolean isWrappingUp() {
        return step == DesignPhase.WRAP_UP
                || (step == DesignPhase.DEEP_DIVE
                        && current.isEmpty()
                        && session.walkthrough().open().isEmpty());
    }

    private Optional<Invariant> openInvariant() {
        return invariant.filter(_ -> isWrappingUp());
    }

    /// The id of the open deep dive or invariant; empty if there is none.
    private String scope() {
        return current.filter(_ -> step == DesignPhase.DEEP_DIVE || step == DesignPhase.DESIGN)
                .map(DeepDiveQuestion::id)
                .or(() -> openInvariant().map(Invariant::topic))
                .orElse("");
    }

    private DesignPhase phase() {
        if (openInvariant().isPresent()) {
            return DesignPhase.DEEP_DIVE;
        }
        return isWrappingUp() ? DesignPhase.WRAP_UP : step;
    }

    private void draw(String board) {
        String text = DiagramLayout.without(board);
        if (!text.equals(board) && text.strip().equals(session.drawing.strip())) {
            return; // a part has only moved
        }
        session.drawing = text;
        if (step.compareTo(DesignPhase.DESIGN) < 0) {
            moveTo(DesignPhase.DESIGN);
        }
        if (step.compareTo(DesignPhase.DESIGN) >= 0) {
            session.frozen = Optional.of(session.counted());
        }
    }

    private void moveTo(DesignPhase to) {
        boolean movesForward = to.compareTo(step) > 0;
        boolean draws = to.compareTo(DesignPhase.DESIGN) >= 0;
        // Interviews without randomized numbers predate the gate.
        if (draws
                && step.compareTo(DesignPhase.DESIGN) < 0
                && session.frozen.isEmpty()
                && begin.has("numbers")
                && gate.doubts(session.groundwork(session.estimates))) {
            step = DesignPhase.ESTIMATE;
            return;
        }
        if (to == DesignPhase.DEEP_DIVE
                && step == DesignPhase.DESIGN
                && atPeak.filter(run -> interviewer.objects(run, session.budget()))
                        .isPresent()) {
            return;
        }
        step = to;
        if (to == DesignPhase.DESIGN) {
            session.runs().forgetUntested();
        }
        if (draws && !session.drawing.isEmpty()) {
            session.frozen = Optional.of(session.counted());
        }
        if (movesForward && to == DesignPhase.DEEP_DIVE) {
            remindOfNotes();
            askNextQuestion();
        } else if (movesForward && to == DesignPhase.WRAP_UP) {
            wrapUp();
        } else if (movesForward) {
            interviewer.begin(to, session.asked);
        }
    }

    private void remindOfNotes() {
        boolean drewTables = DiagramShapeExtractor.of(session.drawing).orElse(List.of()).stream()
                .anyMatch(shape -> !shape.setting("tables").isBlank());
        boolean missing = Stream.of(Discussion.API, Discussion.DATA)
                .filter(topic -> !(drewTables && topic.equals(Discussion.DATA)))
                .anyMatch(topic -> written.getOrDefault(topic, "").isBlank() && !discussion.noticed(topic));
        if (session.needsReader() && missing && interview.deepDives().stream().noneMatch(discussion::wasAsked)) {
            interviewer.say("If you haven't given me both your API and your tables, write them down before we finish.");
        }
    }

    private void next() {
        Optional<Invariant> open = openInvariant();
        if (open.isPresent()) {
            passed.add(open.get().topic());
            wrapUp();
        } else {
            current.ifPresent(dive -> passed.add(dive.id()));
            askNextQuestion();
        }
    }

    private void askNextQuestion() {
        if (session.walkthrough().open().isPresent()) {
            interviewer.say(session.walkthrough().open().get().ask());
            return;
        }
        current = interview.deepDives(session.level()).stream()
                .filter(dive -> session.runs().first(dive).isEmpty() && !passed.contains(dive.id()))
                .filter(dive -> dive.event().isPresent() || !isAnswered(dive))
                .filter(dive -> dive.after()
                        .map(after -> interview
                                .dive(after.failed())
                                .filter(session::failed)
                                .isPresent())
                        .orElse(true))
                .findFirst();
        current.ifPresentOrElse(dive -> interviewer.say(discussion.ask(session.fitted(dive))), this::wrapUp);
    }

    private boolean isAnswered(DeepDiveQuestion dive) {
        return discussion.explained(dive.id()).contains(DesignPhase.DEEP_DIVE);
    }

    /// Asks about the next invariant, or else the closing question.
    private void wrapUp() {
        invariant = interview.notes().invariants().stream()
                .filter(each -> session.converses() && needsAsking(each))
                .findFirst();
        interviewer.say(invariant
                .map(it -> session.risk(it).map(risk -> risk + " ").orElse("") + it.ask())
                .orElse(Interviewer.WRAP_UP));
    }

    private boolean needsAsking(Invariant candidate) {
        if (passed.contains(candidate.topic())
                || !discussion.explained(candidate.topic()).isEmpty()) {
            return false;
        }
        boolean cameUp = candidate
                .dive()
                .flatMap(interview::dive)
                .filter(dive -> !discussion.explained(dive.id()).isEmpty()
                        || (dive.event().isEmpty() && discussion.wasAsked(dive)))
                .isPresent();
        return !cameUp || session.risk(candidate).isPresent();
    }

    private void recordRun(Event event) {
        Map<String, String> predicted = new HashMap<>();
        event.json().path("predicted").forEachEntry((measure, value) -> predicted.put(measure, value.asText()));
        var run = new DiveRun(
                predicted,
                Json.read(event.json().path("outcome"), SimulationOutcome.class),
                event.text("unmet"),
                session.latest);
        Optional<DeepDiveQuestion> found = interview.dive(event.text("dive"));
        if (found.isEmpty()) {
            atPeak = Optional.of(run);
            return;
        }
        DeepDiveQuestion dive = found.get();
        session.runs().add(dive, run, () -> session.fitted(dive));
        current = found;
        step = DesignPhase.DEEP_DIVE;
        boolean failed = session.failed(dive, run);
        interviewer.comment(dive, run, failed, session.needsReader() && (failed || !isAnswered(dive)));
    }
}
