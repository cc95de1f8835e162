package onsite.migrations.rounds;

import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;

/// Builds the lines of a converted conversation. None of them leaves a question open.
final class OldLines {
    private OldLines() {}

    static SaidLine candidate(int seq, String text) {
        return candidate(seq, "said-" + seq, text);
    }

    static SaidLine candidate(int seq, String id, String text) {
        return SaidLine.plain(seq, id, Line.candidate(text));
    }

    static SaidLine scripted(int seq, String id, String markdown) {
        return SaidLine.scripted(seq, id, Reply.of(Move.ANSWER, markdown));
    }
}
