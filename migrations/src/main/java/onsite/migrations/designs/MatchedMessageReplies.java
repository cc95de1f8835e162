package onsite.migrations.designs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;

/// Works out the replies that each [MatchedMessage] of one interview got.
final class MatchedMessageReplies {
    private static final String NOTHING_PREPARED =
            "I'm not sure what you're asking. Tell me what you'd assume, and go on.";
    private static final String NO_HINT =
            "I don't give hints in this round. Pick one request, and tell me what has to happen to it.";
    private static final String UNSPECIFIED = "I haven't specified that. What would you assume?";
    private static final String REST_UNSPECIFIED = "If that leaves anything open, tell me what you'd assume.";
    private static final String NOTED = "Noted. Go on.";
    private static final Set<String> ASKED_FOR = Set.of("effect", "fix");
    private static final int PLAIN_PROBES_MAX = 2;
    private static final int MODEL_PROBES_MAX = 6;

    private final Set<String> objections = new HashSet<>();

    /// The deep dives in which the built-in interviewer has taken [#ASKED_FOR] as covered.
    private final Set<String> assumed = new HashSet<>();

    /// Picks the next follow-up question in the current deep dive or step.
    @FunctionalInterface
    interface Probes {
        Optional<Probe> next(Set<String> alsoCovered, Optional<Probe> proposed, int limit);
    }

    /// The interview at the time of a message.
    ///
    /// @param answers of the facts that the message asks for
    /// @param guesses the questions that it might ask
    /// @param afterMenu whether the interviewer has just asked what the candidate meant
    /// @param dive the id of the open deep dive or invariant; may be empty
    /// @param fill puts the interview's numbers into prepared words
    record Moment(
            boolean converses,
            String answers,
            List<String> guesses,
            boolean afterMenu,
            String dive,
            UnaryOperator<String> fill,
            Probes probes) {}

    List<Reply> to(MatchedMessage message, Moment then) {
        return message.model().isEmpty() ? List.of(byRule(message, then)) : byModel(message, then);
    }

    private Reply byRule(MatchedMessage message, Moment then) {
        if (!then.answers().isEmpty()) {
            return say(then.fill().apply(then.answers()));
        }
        if (!message.reply().isEmpty() && (message.asks() || objections.add(message.reply()))) {
            return say(then.fill().apply(message.reply()));
        }
        if (message.asks() && message.intent().isPresent() && then.afterMenu()) {
            return say(NOTHING_PREPARED);
        }
        if (!then.guesses().isEmpty()) {
            String words = then.guesses().size() == 1 ? "Do you mean this?" : "Which do you mean?";
            return Reply.about(Move.SPEAK, new Topic.Guess(then.guesses().getFirst()), words);
        }
        if (message.asks()) {
            return say("I don't have an answer for that. Ask it another way, or tell me what you're assuming.");
        }
        return message.intent()
                .flatMap(_ -> plainProbe(then))
                .map(probe -> ask(probe, then))
                .orElse(say(NOTED));
    }

    private Optional<Probe> plainProbe(Moment then) {
        if (then.dive().isEmpty()) {
            return then.probes().next(Set.of(), Optional.of(new Probe("design", "")), PLAIN_PROBES_MAX);
        }
        assumed.add(then.dive());
        return then.probes().next(ASKED_FOR, Optional.empty(), PLAIN_PROBES_MAX);
    }

    /// Gives the prepared answers, and then asks at most one question.
    private List<Reply> byModel(MatchedMessage message, Moment then) {
        String known = (message.reply() + " " + then.answers()).strip();
        String rest = "";
        if (message.hint()) {
            rest = NO_HINT;
        } else if (message.unknown() || (message.asks() && known.isEmpty())) {
            rest = known.isEmpty() ? UNSPECIFIED : REST_UNSPECIFIED;
        }
        String answer = (known + " " + rest).strip();
        Optional<Probe> next = message.asks() || !rest.isEmpty() ? Optional.empty() : modelProbe(message, then);

        List<Reply> replies = new ArrayList<>();
        if (!answer.isEmpty()) {
            replies.add(say(then.fill().apply(answer)));
        } else if (next.isEmpty() && !then.converses()) {
            replies.add(say(NOTED));
        }
        next.ifPresent(probe ->
                replies.add(ask(probe, then).by(probe.question().equals(message.probe()) ? message.model() : "")));
        return replies;
    }

    private Optional<Probe> modelProbe(MatchedMessage message, Moment then) {
        Optional<Probe> proposed = Optional.of(new Probe(message.topic(), message.probe()))
                .filter(probe -> !probe.topic().isEmpty());
        return then.probes().next(assumed.contains(then.dive()) ? ASKED_FOR : Set.of(), proposed, MODEL_PROBES_MAX);
    }

    private static Reply say(String words) {
        return Reply.of(Move.SPEAK, words);
    }

    private static Reply ask(Probe probe, Moment then) {
        return Reply.about(Move.PROBE, new Topic.Criterion(then.dive(), probe.topic()), probe.question());
    }
}
