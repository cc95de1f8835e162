package onsite.interviewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The interviewer's lines about the current stage of an exercise, in order.
public record Dialogue(List<Reply> replies) {
    /// Drops what came before the latest [Move#OPEN], except for the time.
    public Dialogue {
        List<Reply> current = new ArrayList<>();
        for (Reply reply : replies) {
            if (reply.move() == Move.OPEN) {
                current.removeIf(each -> each.move() != Move.TELL_TIME);
            }
            current.add(reply);
        }
        replies = List.copyOf(current);
    }

    /// The line that the candidate is replying to.
    public Reply pending() {
        return replies.reversed().stream()
                .filter(each -> !each.move().isAside())
                .findFirst()
                .orElse(Reply.SILENCE);
    }

    /// The latest line that has words.
    public Reply latest() {
        return replies.reversed().stream()
                .filter(each -> !each.words().isEmpty())
                .findFirst()
                .orElse(Reply.SILENCE);
    }

    public long count(Move move) {
        return replies.stream().filter(each -> each.move() == move).count();
    }

    public boolean has(Move move) {
        return count(move) > 0;
    }

    public boolean has(Move move, String topic) {
        return replies.stream()
                .anyMatch(each -> each.move() == move && each.topic().equals(topic));
    }

    long timesSaid(String words) {
        return replies.stream().filter(each -> each.words().contains(words)).count();
    }

    /// The first of the wordings that the interviewer has used least.
    public String vary(String... wordings) {
        return Stream.of(wordings)
                .min(Comparator.comparingLong(this::timesSaid))
                .orElseThrow();
    }
}
