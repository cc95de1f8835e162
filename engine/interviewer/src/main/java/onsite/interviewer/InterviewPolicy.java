package onsite.interviewer;

import java.time.Duration;
import java.util.Optional;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// The part of one turn that depends on the subject of the interview. [TurnLoop] calls the methods in this order, and
/// stops at the first reply. An instance serves one turn.
public interface InterviewPolicy {
    /// Without the new message.
    Transcript transcript();

    /// On the round's clock; negative in overtime.
    Duration left();

    CandidateMessage message();

    /// Whether the message is speech that isn't over yet.
    default boolean mayGoOn() {
        return false;
    }

    /// A reply that no model may replace.
    Optional<Reply> beforeModel();

    /// The line that "Say that again" refers to.
    default Line toRepeat() {
        return transcript().latest();
    }

    boolean asksModel();

    /// May take seconds.
    TurnRequest request();

    /// The model's own words as a reply; empty if it has none, or the rules overrule it.
    Optional<Reply> adopt(Turn turn);

    /// A reply by rule that goes before small talk and hints, such as a fact.
    ///
    /// @param turn what the model decided, or [Turn#NONE]
    Optional<Reply> beforeSmallTalk(Turn turn);

    /// Whether the interviewer has no more questions, and saves the rest for the debrief.
    default boolean isClosed() {
        return false;
    }

    default Optional<Reply> nextHint() {
        return Optional.empty();
    }

    /// The reply to a request for a hint, if there's none.
    Reply noHint();

    /// The reply to everything else.
    Reply byRule(Turn turn);

    /// The reply with the answers to its facts, and what the message counts as.
    TurnResult conclude(Reply reply, Turn turn, String failure);

    /// What the interviewer says without being spoken to.
    ///
    /// @param clock the remark about the time, if one is due
    default Optional<Reply> interjection(Optional<Reply> clock) {
        return clock;
    }
}
