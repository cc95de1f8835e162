package onsite.systemdesign.conversation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Evidence;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.estimates.SaidNumbers;
import onsite.systemdesign.estimates.SpokenMath;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.ReadBack;

/// What the built-in interviewer does about a message before any reply by its wording: it proposes notes, takes a
/// confirmation or an answer, or moves on.
///
/// @param words the candidate's since the interviewer last spoke
record BuiltInListener(DesignSession now, DesignMessage message, String words) {
    private static final int ANSWER_WORDS_MAX = 6;

    /// A number that's given as the answer: before any other words, or as a count of machines.
    private static final Pattern LEADING_NUMBER = Pattern.compile("^(\\d[\\d,]*)(?:[,.;:]\\s|$)");

    private static final Pattern MACHINES = Pattern.compile("(\\d[\\d,]*) (?:machine|server|node)");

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
        return switch (CandidateMessage.of(words).agrees() ? DialogueAct.YES : message.act()) {
            case MOVE_ON, GIVE_UP -> true;
            case READY -> now.step().compareTo(DesignPhase.DESIGN) < 0;
            case DONE ->
                now.step().compareTo(DesignPhase.DESIGN) <= 0
                        && !isWaiting
                        && (now.step() != DesignPhase.DESIGN || now.design().hasDrawn());
            case YES ->
                isWaiting
                        ? now.review().asking().isEmpty() && latestTopic().equals(ReadBack.TOPIC)
                        : DesignReplies.offersToMoveOn(latestTopic()) || isAfterLastProbe();
            default -> false;
        };
    }

    private static int countWords(String text) {
        return text.strip().split("\\s+", -1).length;
    }

    private boolean isAfterLastProbe() {
        return now.transcript().all().latest().move() == Move.CLOSE
                && now.discussed()
                        .filter(dive -> !dive.isGrowth() && now.results().failed(dive))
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
        Optional<Outcome> answered = numberFor(question);
        if (answered.isPresent()) {
            return answered;
        }
        return estimates()
                .filter(heard -> !heard.observations().isEmpty())
                .or(() -> Optional.of(
                        new Outcome(Reply.about(Move.ANSWER, ReadBack.TOPIC, unclear(question)), List.of())));
    }

    /// Takes a number for the open question, or else as a correction of the latest size.
    private Optional<Outcome> numberFor(Optional<OpenQuestion> open) {
        Optional<String> id =
                open.isPresent() ? open.filter(it -> it.choices().isEmpty()).map(OpenQuestion::id) : latestSize();
        if (id.isEmpty()) {
            return Optional.empty();
        }
        return number().flatMap(number -> now.review()
                .answer(id.get(), number, Evidence.ENTERED)
                .map(read -> new Outcome(
                        Reply.about(Move.ANSWER, ReadBack.TOPIC, read.sentence()),
                        List.of(new Observation.Setting(id.get(), number, Evidence.ENTERED)))));
    }

    private Optional<String> latestSize() {
        return now.design().understood().stream()
                .flatMap(design -> design.decisions().reversed().stream())
                .map(Decision::subject)
                .filter(subject -> subject.name() == Decision.Name.MACHINES)
                .map(Decision.Subject::id)
                .findFirst();
    }

    /// A number in the middle of a sentence is usually about something else.
    private Optional<String> number() {
        if (countWords(words) <= ANSWER_WORDS_MAX
                && SaidNumbers.in(words).values().size() == 1) {
            return Optional.of(words);
        }
        try {
            String digits = SpokenMath.inDigits(words).strip();
            // In "six machines flat out, so I'd run 24", only the candidate knows which number they mean.
            Optional<String> counted = MACHINES.matcher(digits)
                    .results()
                    .reduce((_, last) -> last)
                    .filter(found -> SaidNumbers.in(digits.substring(found.end()))
                            .values()
                            .isEmpty())
                    .map(found -> found.group(1));
            return LEADING_NUMBER
                    .matcher(digits)
                    .results()
                    .map(found -> found.group(1))
                    .findFirst()
                    .or(() -> counted);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private String unclear(Optional<OpenQuestion> question) {
        if (question.isEmpty()) {
            return message.act() == DialogueAct.ACKNOWLEDGE
                    ? "Shall I run it?"
                    : "I can't change a route from words. If I got a step wrong, click “Correct it” below that request. Otherwise, shall I run it?";
        }
        if (message.act() != DialogueAct.STATEMENT) {
            return (message.act() == DialogueAct.NO ? "Click “Correct it” below the request that I got wrong. " : "")
                    + question.get().ask();
        }
        if (question.get().choices().isEmpty()
                && !SaidNumbers.in(words).values().isEmpty()) {
            return "I'm not sure which number is your answer, so give me just that one. "
                    + question.get().ask();
        }
        return question.get().choices().isEmpty()
                ? "I can't change a route from words, so use “Correct it” for that. "
                        + question.get().ask()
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
        Reply reply = now.sheet().missingEstimates().isEmpty()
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
