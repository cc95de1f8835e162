package onsite.app.interview.compat;

import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.compat.RuleVersion;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.Topic;

/// Rebuilds the replies in a question round. Versions before format 229 only stored the question that they picked.
record LegacyAnswerTranscript(RoundState round, RoundExerciseState item, List<MockEventLog.Event> events) {
    private static final String UNSPECIFIED = "I haven't specified that. What would you assume?";
    private static final String NO_HINTS =
            "I have no hints for this one. Take your time, and start with what you know.";
    private static final String ENOUGH = "Thanks. I have no more questions about that. ";

    List<SaidLine> lines() {
        List<SaidLine> lines = new ArrayList<>();
        for (RoundExerciseState.Asked message : item.asked()) {
            int seq = message.seq();
            if (item.reply(seq).spoken().isPresent()) {
                continue;
            }
            if (message.intent() == Intent.ANSWER) {
                lines.add(LegacyLines.candidate(seq, message.text()));
            } else if (!message.text().isEmpty()) {
                lines.add(LegacyLines.candidate(seq, message.text()).asAside());
            }
            if (item.replies().containsKey(seq)) {
                lines.add(SaidLine.plain(seq, "reply-" + seq, Line.of(reply(seq))));
            }
        }
        return lines;
    }

    private Reply reply(int seq) {
        LegacyDecision decided = LegacyDecision.at(events, seq);
        if (!decided.question().isEmpty()) {
            return Reply.about(Move.PROBE, Topic.Criterion.of(decided.topic()), decided.question())
                    .by(item.reply(seq).model());
        }
        if (decided.unknown() || decided.hint()) {
            return Reply.of(Move.ANSWER, decided.unknown() ? UNSPECIFIED : NO_HINTS);
        }
        boolean invites = round.beganUnder() == RuleVersion.CURRENT
                && item.plan().type() == RoundType.BEHAVIORAL
                && item.index() + 1 == round.items().size();
        return invites
                ? Reply.about(Move.CLOSE, new Topic.OwnQuestions(), ENOUGH + "What would you like to ask me?")
                : Reply.of(Move.CLOSE, ENOUGH + OldConversation.onward(round, item));
    }
}
