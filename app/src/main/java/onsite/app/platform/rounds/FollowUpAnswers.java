package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.rubrics.Declining;

/// Tells whether a candidate dodged the interviewer's last questions about an exercise. Whether an answer is any good
/// is up to a reader.
public record FollowUpAnswers(RoundExerciseState item) {
    private static final Duration TIME_TO_ANSWER = Duration.ofMinutes(2);
    private static final Set<Move> QUESTIONS =
            Set.of(Move.PROBE, Move.REVIEW, Move.FOLLOW_UP, Move.ASK_FINAL_COMPLEXITY);

    /// Whether it counts against the candidate if they move on after this. Running out of time doesn't.
    public boolean isOwed(Move last) {
        return QUESTIONS.contains(last) && hadTime();
    }

    private boolean hadTime() {
        return item.used()
                        .plus(TIME_TO_ANSWER)
                        .compareTo(Duration.ofMinutes(item.plan().minutes()))
                < 0;
    }

    /// For a coding problem, where the interviewer follows the verdict with a question.
    boolean isIncomplete() {

        if (item.asked().stream()
                .anyMatch(each -> each.intent() == Intent.FOLLOW_UP && Declining.matches(each.text()))) {
            return true;
        }
        if (item.asked().stream().anyMatch(this::skips)) {
            return true;
        }
        int submitted = item.submissions().stream()
                .mapToInt(RoundExerciseState.Sent::seq)
                .max()
                .orElse(0);
        List<Move> moves = movesAfter(submitted);
        // A friend asks their own questions, on the call.
        boolean withFriend = movesAfter(0).isEmpty();
        if (withFriend || movesAfter(0).contains(Move.CLOSE)) {
            return false;
        }
        return moves.isEmpty() ? hadTime() && !statedTimeAfter(submitted) : isOwed(moves.getLast());
    }

    /// "Let's move on", instead of an answer.
    private boolean skips(RoundExerciseState.Asked message) {
        return message.intent() == Intent.GIVING_UP
                && item.reply(message.seq()).observed().isPresent();
    }

    /// A quick candidate answers the verdict's question while the judge is still running.
    private boolean statedTimeAfter(int seq) {
        return item.approaches().stream()
                .anyMatch(each -> each.seq() > seq && !each.costs().time().isEmpty());
    }

    private List<Move> movesAfter(int seq) {
        return new TreeMap<>(item.replies())
                .tailMap(seq, false).values().stream()
                        .flatMap(reply -> reply.spoken().stream())
                        .map(InterviewerReply.Spoken::move)
                        .filter(move -> !move.isAside())
                        .toList();
    }
}
