package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.Set;
import onsite.interviewer.Move;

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
}
