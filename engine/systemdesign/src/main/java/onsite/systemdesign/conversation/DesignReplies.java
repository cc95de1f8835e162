package onsite.systemdesign.conversation;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.HintOffers;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.interviewer.Transcript;
import onsite.rubrics.Turn;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.faults.ReadTimeMerge;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Replies to a message that asks for no fact. The rules only approve of what the simulation has run.
///
/// @param left on the interview's clock
/// @param check of the drawing; present if [#needsCheck] asks for it
record DesignReplies(DesignSession now, Duration left, Optional<DrawingCheck> check) {
    private static final Set<DialogueAct> CHECKS_IN = Set.of(DialogueAct.CHECK_WORK, DialogueAct.CHECK_IN);
    private static final Set<DialogueAct> WANTS_HELP =
            Set.of(DialogueAct.STUCK, DialogueAct.ASK_HINT, DialogueAct.ASK_SOLUTION);

    private static final int LINES_BETWEEN_OFFERS = 3;
    private static final String ONWARD = "onward";

    /// Whether the reply depends on how the drawing does in the simulation.
    static boolean needsCheck(DesignSession now, CandidateMessage message) {
        return now.step() == DesignPhase.DESIGN
                && (CHECKS_IN.contains(message.act())
                        || WANTS_HELP.contains(message.act())
                        || HintOffers.isAccepted(message, now.transcript().all()));
    }

    /// Whether the rules reply even if there's a model, which might approve of a drawing that fails.
    boolean overrulesModel(CandidateMessage message) {
        DialogueAct act = message.act();
        boolean fails = !now.drawing().isBlank()
                && check.filter(it -> !it.objection().isEmpty()).isPresent();
        return (fails && act == DialogueAct.CHECK_WORK) || HintOffers.isAccepted(message, transcript());
    }

    /// Says how to draw a fix that the candidate has stated. The idea was theirs, so it isn't a hint.
    Optional<Reply> howToDraw(String words) {
        var topic = new Topic.Instruction("how-to-draw " + now.scope());
        return ReadTimeMerge.isProposed(now, words) && !transcript().has(topic)
                ? Optional.of(Reply.about(Move.ANSWER, topic, ReadTimeMerge.HOW_TO_DRAW))
                : Optional.empty();
    }

    /// Files a model's words so that the rules can take over at any point.
    Reply adopt(Turn.Speech speech) {
        boolean probes = now.discussed().isPresent() && !speech.topic().isEmpty();
        return Reply.about(probes ? Move.PROBE : Move.SPEAK, criterion(speech.topic()), speech.words())
                .withHelp(speech.help());
    }

    boolean isClosed() {
        return now.isWrappingUp()
                && now.openInvariant().isEmpty()
                && transcript().has(Move.CLOSE, criterion(""));
    }

    Reply noHint() {
        return onward(Move.ACKNOWLEDGE).after("I'm out of hints for this part.");
    }

    /// For a message that is neither small talk nor about hints.
    ///
    /// @param objection the deep dive's prepared reply to these words; may be empty
    Reply reply(CandidateMessage message, String objection) {
        return switch (message.act()) {
            case NO -> followUp("");
            case GIVE_UP, MOVE_ON -> onward(Move.ANSWER).after("Okay.");
            case READY -> now.step() == DesignPhase.DESIGN ? answer("Go ahead.") : onward(Move.ANSWER);
            case ASK_MEANING -> answer(rephrase());
            case RESTATE -> answer("Here's how I'd put it: " + now.interview().problem());
            case DONE, CHECK_WORK -> checkIn(objection);
            case CHECK_IN ->
                message.explains() && now.step() == DesignPhase.DESIGN ? questionIdea() : checkIn(objection);
            case ASK_ADVICE, MAY_CHANGE_INPUT, MAY_USE_LIBRARY, MAY_PICK_LANGUAGE -> yourCall();
            case QUESTION -> unsure();
            case YES, ACKNOWLEDGE -> Reply.SILENCE;
            default -> message.isTentative() ? Reply.SILENCE : statement(message, objection);
        };
    }

    /// Rules can't tell a requirement that isn't prepared from any other question.
    private Reply unsure() {
        String offers;
        if (!now.isSimulated()) {
            offers = "If it's a requirement, make an assumption and state it. If it's a design choice,"
                    + " that's your call.";
        } else if (now.discussed().isPresent()) {
            String cause = now.discussed()
                    .flatMap(now.results()::last)
                    .filter(run -> run.unmet().isEmpty())
                    .map(run -> " If it's about the run: " + now.results().cause(run))
                    .orElse("");
            offers = "If it's a design choice, that's your call." + cause + " You can also ask for a hint, or move on.";
        } else if (now.step().compareTo(DesignPhase.DESIGN) < 0) {
            offers = "If it's a requirement, ask it another way, or tell me what you'd assume. I can tell you about"
                    + " features, traffic, latency and failures.";
        } else {
            offers = "If it's a design choice, that's your call. You can also ask about a requirement, or have me check"
                    + " your drawing.";
        }
        return Reply.of(
                Move.ASK_ASSUMPTION,
                transcript().vary("I'm not sure what you're asking. ", "I don't have an answer for that. ") + offers);
    }

    private Reply statement(CandidateMessage message, String objection) {
        if (now.discussed()
                        .filter(dive -> !dive.isGrowth() && now.results().failed(dive))
                        .isPresent()
                && now.design().hasChangedSinceRun()) {
            return offerToMoveOn("Okay, I see the change. Shall I run it again?");
        }
        Reply next = followUp(objection);
        if (!next.words().isEmpty()) {
            return next;
        }
        if (now.results().takesPredictions() && now.step() == DesignPhase.DEEP_DIVE) {
            return onward(Move.ANSWER).after("Okay.");
        }
        Reply instruction = now.step() == DesignPhase.DESIGN && !now.design().hasDrawn()
                ? instruct(
                        Move.ANSWER,
                        "draw",
                        "Put that on the board, and tell me when "
                                + (now.isSimulated() ? "you want me to try it." : "you're done."))
                : onward(Move.ANSWER);
        Reply limit = instruct(
                Move.ANSWER,
                "routes",
                "I take the routes from your arrows, and you can correct them under “What I heard.”");
        if (now.step() == DesignPhase.DESIGN
                && now.design().hasDrawn()
                && now.isSimulated()
                && !transcript().has(limit.topic())) {
            return limit.after("Okay.");
        }
        boolean isDue = message.isLong() && !transcript().has(instruction.topic());
        // The rules miss many a request, so with a design on the board, they offer to try it now and then.
        boolean offers = now.step() == DesignPhase.DESIGN
                && now.design().hasDrawn()
                && transcript().replies().reversed().stream()
                        .limit(LINES_BETWEEN_OFFERS)
                        .map(Line::topic)
                        .noneMatch(DesignReplies::offersToMoveOn);
        return isDue || offers
                ? instruction.after("Okay.")
                : answer(transcript().vary("Okay.", "Got it.", "I'm with you.", "Go on."));
    }

    static Reply offerToMoveOn(String words) {
        return instruct(Move.ANSWER, ONWARD, words);
    }

    /// Whether a yes to a line with this topic moves on.
    static boolean offersToMoveOn(Topic topic) {
        return topic instanceof Topic.Instruction(String id) && id.startsWith(ONWARD);
    }

    /// Whether the candidate's statements answer a question, rather than being thoughts while they work.
    boolean awaitsAnswer() {
        return now.isWrappingUp()
                || (now.step() == DesignPhase.DEEP_DIVE
                        && now.current()
                                .filter(dive -> dive.event().isEmpty()
                                        || now.results().last(dive).isPresent())
                                .isPresent());
    }

    private Reply followUp(String objection) {
        if (!objection.isEmpty() && !transcript().has(Topic.Objection.of(objection))) {
            return Reply.about(
                    Move.CHALLENGE, Topic.Objection.of(objection), now.scale().fill(objection));
        }
        if (!awaitsAnswer() || transcript().has(Move.CLOSE, criterion(""))) {
            return Reply.SILENCE;
        }
        int limit = now.isWrappingUp() ? 0 : DesignDiscussion.PLAIN_PROBES_MAX;
        return now.nextProbe(DesignDiscussion.ASKED_FOR, Optional.empty(), limit)
                .map(probe -> Reply.about(Move.PROBE, criterion(probe.topic()), wording(probe)))
                .orElseGet(() -> Reply.about(
                        Move.CLOSE, criterion(""), "Okay. " + onward(Move.CLOSE).words()));
    }

    private Topic criterion(String id) {
        return new Topic.Criterion(now.scope(), id);
    }

    /// Every deep dive has the same criteria, but nobody would ask about them in the same words each time.
    private String wording(Turn.Probe probe) {
        boolean isGrowth = now.discussed().filter(DeepDiveQuestion::isGrowth).isPresent();
        return switch (probe.topic()) {
            case "mechanism" ->
                isGrowth
                        ? "Once you've scaled that part, how does a request get to the right machine?"
                        : transcript()
                                .vary(
                                        probe.question(),
                                        "With that in place, which parts does a request go through, and what does each"
                                                + " one do?",
                                        "Why does that work? Walk me through it from the moment a request comes in.",
                                        "Say it happens again tomorrow. What's different for a request this time?",
                                        "Trace a request through that for me. Where does it go?");
            case "cost" ->
                transcript()
                        .vary(
                                probe.question(),
                                "What's the downside?",
                                "What do you give up for that?",
                                "What gets worse if you do that?",
                                "What's the trade-off there?");
            default -> probe.question();
        };
    }

    /// A drawing that handles the peak says nothing about an idea that was only spoken.
    private Reply questionIdea() {
        return answer(transcript()
                .vary(
                        "Convince me. What happens when two requests do that at once, or a step fails halfway?",
                        "What's the worst case for that?"));
    }

    private Reply checkIn(String objection) {
        if (check.isPresent()) {
            return check.get().objection().isEmpty()
                    ? onward(Move.GO_AHEAD).after("Your drawing handles the peak, as long as nothing breaks.")
                    : Reply.of(Move.CHALLENGE, check.get().objection());
        }
        Reply next = followUp(objection);
        return next.words().isEmpty() ? onward(Move.ANSWER) : next;
    }

    /// Offers to go on from here.
    private Reply onward(Move move) {
        Reply nextQuestion = instruct(move, ONWARD, "Ready for the next question?");
        if (now.openInvariant().isPresent()) {
            return nextQuestion;
        }
        if (now.isWrappingUp()) {
            return instruct(move, "end", "That's all from me, so you can end the interview.");
        }
        boolean failed = now.discussed()
                .filter(dive -> !dive.isGrowth() && now.results().failed(dive))
                .isPresent();
        return switch (now.step()) {
            case CLARIFY -> instruct(move, ONWARD + "-estimate", "Do you have what you need to move on?");
            case ESTIMATE -> instruct(move, ONWARD + "-design", "Do you want to move on to the design?");
            case DESIGN -> {
                String first =
                        now.isSimulated() ? "Shall I try your design?" : "Ready for some questions about your design?";
                yield instruct(move, ONWARD + "-run", failed ? "Shall I run it again?" : first);
            }
            case DEEP_DIVE, WRAP_UP -> {
                if (!awaitsAnswer()) {
                    yield instruct(
                            move,
                            ONWARD + "-fault",
                            "Give me numbers if you want to predict it. Or shall I just run it?");
                }
                yield failed
                        ? instruct(
                                move, "fix", "You can change your design and have me run it again, or we can move on.")
                        : nextQuestion;
            }
        };
    }

    private static Reply instruct(Move move, String id, String words) {
        return Reply.about(move, new Topic.Instruction(id), words);
    }

    private String rephrase() {
        if (now.openInvariant().isPresent()) {
            return "Tell me step by step what your design does in that situation.";
        }
        if (now.isWrappingUp()) {
            return "With ten times the traffic, which part runs out first? And what's the downside of your choices?";
        }
        return switch (now.step()) {
            case CLARIFY -> now.interview().problem() + " Ask me whatever you need to know.";
            case ESTIMATE -> "I mean a rough calculation from the numbers I gave you, for the busiest time of day.";
            case DESIGN ->
                "Take one request, and show me each part it passes through, and whether that part can keep up.";
            case DEEP_DIVE, WRAP_UP ->
                "Take one request in that situation, and tell me step by step what happens to it, with and without"
                        + " your fix.";
        };
    }

    private Reply yourCall() {
        return answer(transcript()
                .vary(
                        "That's your call. What would it get you, and what would it cost?",
                        "You decide, and tell me why."));
    }

    private static Reply answer(String words) {
        return Reply.of(Move.ANSWER, words);
    }

    private Transcript transcript() {
        return now.transcript().all();
    }
}
