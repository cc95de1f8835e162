package onsite.interviewer;

import java.time.Duration;
import java.util.Optional;

/// What the interviewer says without being spoken to: the result of a slow check, the time, and an offer to help.
public final class Interjections {
    private static final Duration WARNING = Duration.ofMinutes(5);
    private static final Duration QUIET_MAX = Duration.ofMinutes(4);

    private Interjections() {}

    /// @param quiet how long the candidate has neither said nor changed anything
    public static Optional<Reply> next(Situation now, Duration quiet) {
        if (now.pending() == Move.READ_WORK) {
            return Optional.of(new WorkDiscussion(now).review()).filter(reply -> reply.move() != Move.READ_WORK);
        }
        if (now.pending() == Move.CLOSE) {
            return Optional.empty();
        }
        Optional<Reply> time = clock(now.dialogue(), now.left());
        boolean mayOffer = now.pending() != Move.OFFER_HINT
                && now.progress().hasHintsLeft()
                && !now.progress().solved()
                && now.left().isPositive();
        if (time.isEmpty() && mayOffer && quiet.compareTo(QUIET_MAX) >= 0) {
            return Optional.of(Reply.of(Move.OFFER_HINT, "You've been quiet for a while. Would you like a hint?"));
        }
        return time;
    }

    /// Warns once near the end, and once when the time is up.
    public static Optional<Reply> clock(Dialogue dialogue, Duration left) {
        String topic = left.isPositive() ? "soon" : "over";
        if (left.compareTo(WARNING) > 0 || dialogue.has(Move.TELL_TIME, topic)) {
            return Optional.empty();
        }
        return Optional.of(Reply.about(Move.TELL_TIME, topic, SmallTalk.timeLeft(left)));
    }
}
