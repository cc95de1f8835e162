package onsite.interviewer;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// Takes one turn of any interview: waits for speech to end, asks the model, and falls back on the rules.
public record TurnLoop(InterviewPolicy policy, Model model) {
    private static final Duration WARNING = Duration.ofMinutes(5);

    /// Decides about a message, and blocks until it has.
    @FunctionalInterface
    public interface Model {
        Model NONE = _ -> TurnDecision.NONE;

        /// @param request only built if there is a model
        TurnDecision decide(Supplier<TurnRequest> request);
    }

    public TurnResult reply() {
        Optional<Reply> certain = keepListening().or(policy::beforeModel).or(this::repeat);
        if (certain.isPresent()) {
            return policy.conclude(certain.get(), Turn.NONE, "");
        }
        TurnDecision decision = policy.asksModel() ? model.decide(policy::request) : TurnDecision.NONE;
        Turn turn = decision.turn().orElse(Turn.NONE);
        Reply reply = policy.adopt(turn).map(own -> own.by(decision.model())).orElseGet(() -> byRule(turn));
        return policy.conclude(reply, turn, decision.failure());
    }

    /// Speaks up if there's a reason to, but never in the middle of the candidate's speech.
    ///
    /// @param quiet whether the candidate has stopped speaking
    public Optional<TurnResult> interject(boolean quiet) {
        if (policy.transcript().unfinished().isPresent()) {
            return quiet ? Optional.of(reply()) : Optional.empty();
        }
        return policy.interjection(clock()).map(TurnResult::unprompted);
    }

    private Optional<Reply> keepListening() {
        return policy.mayGoOn() ? Optional.of(Reply.about(Move.LISTEN, new Topic.Unfinished(), "")) : Optional.empty();
    }

    private Optional<Reply> repeat() {
        return policy.message().act() == DialogueAct.ASK_REPEAT
                ? Optional.of(Reply.repeating(policy.toRepeat()))
                : Optional.empty();
    }

    private Reply byRule(Turn turn) {
        return policy.beforeSmallTalk(turn)
                .or(this::smallTalk)
                .or(() -> new HintOffers(policy).reply())
                .orElseGet(() -> policy.byRule(turn));
    }

    private Optional<Reply> smallTalk() {
        Optional<String> words = policy.isClosed()
                ? Optional.of(SmallTalk.afterClosing(policy.message(), policy.transcript(), policy.left()))
                : SmallTalk.reply(policy.message().act(), policy.transcript(), policy.left());
        return words.map(each -> Reply.of(Move.ANSWER, each));
    }

    /// Warns once near the end, and once when the time is up.
    private Optional<Reply> clock() {
        Duration left = policy.left();
        var topic = new Topic.Clock(!left.isPositive());
        if (left.compareTo(WARNING) > 0 || policy.transcript().has(topic)) {
            return Optional.empty();
        }
        return Optional.of(Reply.about(Move.TELL_TIME, topic, SmallTalk.timeLeft(left)));
    }
}
