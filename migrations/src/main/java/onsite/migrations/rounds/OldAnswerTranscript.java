package onsite.migrations.rounds;

import java.util.ArrayList;
import java.util.List;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.Topic;

/// Rebuilds the replies in a question round. Versions before format 229 only stored the question that they picked.
record OldAnswerTranscript(OldRound round, OldItem item) {
    private static final String UNSPECIFIED = "I haven't specified that. What would you assume?";
    private static final String NO_HINTS =
            "I have no hints for this one. Take your time, and start with what you know.";
    private static final String ENOUGH = "Thanks. I have no more questions about that. ";

    List<SaidLine> lines() {
        List<SaidLine> lines = new ArrayList<>();
        for (OldItem.Asked message : item.asked) {
            int seq = message.seq();
            if (item.spoken(seq).isPresent()) {
                continue;
            }
            if (message.intent() == Intent.ANSWER) {
                lines.add(OldLines.candidate(seq, message.text()));
            } else if (!message.text().isEmpty()) {
                lines.add(OldLines.candidate(seq, message.text()).asAside());
            }
            if (item.replies.containsKey(seq)) {
                lines.add(SaidLine.plain(seq, "reply-" + seq, Line.of(reply(seq))));
            }
        }
        return lines;
    }

    private Reply reply(int seq) {
        OldDecision decided = OldDecision.at(round, seq);
        if (!decided.question().isEmpty()) {
            return Reply.about(Move.PROBE, Topic.Criterion.of(decided.topic()), decided.question())
                    .by(item.model(seq));
        }
        if (decided.unknown() || decided.hint()) {
            return Reply.of(Move.ANSWER, decided.unknown() ? UNSPECIFIED : NO_HINTS);
        }
        boolean invites = round.beganWithConversations()
                && item.type() == RoundType.BEHAVIORAL
                && item.index() + 1 == round.items().size();
        return invites
                ? Reply.about(Move.CLOSE, new Topic.OwnQuestions(), ENOUGH + "What would you like to ask me?")
                : Reply.of(Move.CLOSE, ENOUGH + OldConversation.onward(round, item));
    }
}
