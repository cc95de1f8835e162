package onsite.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Evidence;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;

/// What the built-in interviewer does about a message before any reply by its wording: it proposes notes, takes a
/// confirmation or an answer, or moves on.
///
/// @param words the candidate's since the interviewer last spoke
record BuiltInListener(DesignSession now, DesignMessage message, String words) {
    private static final int ANSWER_WORDS_MAX = 25;

    record Outcome(Reply reply, List<Observation> observations) {}

    /// Empty if the message is none of those.
    Optional<Outcome> outcome() {
        return movesOn()
                ? Optional.of(moveOn())
                : inReview().or(this::confirmation).or(this::predictions).or(this::estimates);
    }

    boolean movesOn() {
        if (now.isWrappingUp() && now.openInvariant().isEmpty()) {
            return false;
        }
        boolean isWaiting = now.review().pending().isPresent();
        return switch (message.act()) {
            case MOVE_ON, GIVE_UP -> true;
            case READY -> now.step().compareTo(DesignPhase.DESIGN) < 0;
            case DONE ->
                now.step().compareTo(DesignPhase.DESIGN) <= 0
                        && !isWaiting
                        && (now.step() != DesignPhase.DESIGN || now.hasDrawn());
            case YES ->
                isWaiting
                        ? now.review().asking().isEmpty() && latestTopic().equals(ReadBack.TOPIC)
                        : DesignReplies.offersToMoveOn(latestTopic()) || isAfterLastProbe();
            default -> false;
        };
    }

    private boolean isAfterLastProbe() {
        return now.transcript().all().latest().move() == Move.CLOSE
                && now.discussed()
                        .filter(dive -> !dive.isGrowth() && now.failed(dive))
                        .isEmpty();
    }

    private Topic latestTopic() {
        return now.transcript().all().latest().topic();
    }

    private Outcome moveOn() {
        List<Observation> observations = new ArrayList<>();
        if (message.act() != DialogueAct.YES) {
            predictions().or(this::estimates).ifPresent(heard -> observations.addAll(heard.observations()));
        }
        observations.add(new Observation.MoveOn());
        return new Outcome(Reply.of(Move.ANSWER, "Okay."), observations);
    }

    /// Rules can read a number. For anything else, the page has the choices.
    private Optional<Outcome> inReview() {
        boolean answers = Set.of(DialogueAct.STATEMENT, DialogueAct.YES, DialogueAct.NO, DialogueAct.ACKNOWLEDGE)
                .contains(message.act());
        if (now.review().pending().isEmpty() || !answers || !message.answer().isEmpty()) {
            return Optional.empty();
        }
        Optional<OpenQuestion> question = now.review().asking();
        List<Quantity> numbers = SaidNumbers.in(words).values();
        boolean isNumber = question.filter(it -> it.choices().isEmpty()).isPresent()
                && !numbers.isEmpty()
                && words.split("\\s+", -1).length <= ANSWER_WORDS_MAX;
        if (isNumber && numbers.size() == 1) {
            var setting = new Observation.Setting(question.orElseThrow().id(), words, Evidence.ENTERED);
            Optional<Decision> read = now.review().answer(setting.question(), words, setting.evidence());
            if (read.isPresent()) {
                return Optional.of(new Outcome(Reply.of(Move.ANSWER, read.get().sentence()), List.of(setting)));
            }
        }
        return estimates()
                .filter(heard -> !heard.observations().isEmpty())
                .or(() -> Optional.of(
                        new Outcome(Reply.about(Move.ANSWER, ReadBack.TOPIC, unclear(question)), List.of())));
    }

    private String unclear(Optional<OpenQuestion> question) {
        if (question.isEmpty()) {
            return message.act() == DialogueAct.ACKNOWLEDGE
                    ? "Shall I run it?"
                    : "If I got a step wrong, click “Correct it” beside that request, and walk me through it. Otherwise, shall I run it?";
        }
        if (message.act() != DialogueAct.STATEMENT) {
            return (message.act() == DialogueAct.NO ? "Click “Correct it” beside the request that I got wrong. " : "")
                    + question.get().ask();
        }
        return question.get().choices().isEmpty()
                ? "I need one number for that. What's it going to be?"
                : "I don't want to misread that, so pick your answer below the board.";
    }

    private Optional<Outcome> confirmation() {
        if (now.observations().proposedEstimates().isEmpty() || !(latestTopic() instanceof Topic.Estimate)) {
            return Optional.empty();
        }
        if (message.act() == DialogueAct.NO) {
            return Optional.of(new Outcome(
                    Reply.about(
                            Move.ANSWER, latestTopic(), "Tell me the number again, or type it under “What I heard.”"),
                    List.of()));
        }
        if (message.act() != DialogueAct.YES) {
            return Optional.empty();
        }
        Reply reply = now.missingEstimates().isEmpty()
                ? DesignReplies.offerToMoveOn("Okay. Shall we move on?")
                : Reply.about(Move.ANSWER, latestTopic(), "Okay.");
        return Optional.of(new Outcome(reply, List.of(new Observation.Confirmation())));
    }

    private Optional<Outcome> predictions() {
        var listener = new DesignListener(now);
        List<Observation.Prediction> heard =
                message.act() == DialogueAct.QUESTION ? List.of() : listener.proposedPredictions(words);
        if (heard.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> values =
                new HashMap<>(now.observations().predicted(now.discussed().orElseThrow()));
        heard.forEach(each -> values.put(each.measure(), each.value()));
        List<String> sentences = new ArrayList<>();
        for (DeepDiveQuestion.Prediction each : listener.predictions()) {
            String value = values.get(each.measure().id());
            sentences.add(
                    value == null
                            ? "I have nothing for “%s” yet."
                                    .formatted(each.measure().label())
                            : "I have %s for “%s.”"
                                    .formatted(value, each.measure().label()));
        }
        return Optional.of(new Outcome(
                DesignReplies.offerToMoveOn(String.join(" ", sentences) + " Shall I run it?"), List.copyOf(heard)));
    }

    Optional<Outcome> estimates() {
        return new EstimateListener(now)
                .hear(CandidateMessage.of(words).as(message.act()))
                .map(heard -> {
                    // A few words with a number may look like keywords for a fact.
                    boolean asks = !message.wording().inquiries().isEmpty();
                    return new Outcome(
                            asks ? message.answered(heard.reply()) : heard.reply(), List.copyOf(heard.estimates()));
                });
    }
}
