package onsite.interviewer;

import java.time.Duration;
import java.util.Optional;

/// The replies that are the same in every type of round.
public final class SmallTalk {
    private SmallTalk() {}

    /// @param left on the round's clock
    /// @return empty if the reply depends on the exercise
    static Optional<String> reply(DialogueAct act, Transcript transcript, Duration left) {
        return Optional.ofNullable(
                switch (act) {
                    case GREETING -> "Hi, good to meet you. Start whenever you're ready.";
                    case ASK_TIME_LEFT -> timeLeft(left);
                    case ASK_MOMENT -> transcript.vary("Sure, take your time.", "Of course.", "No rush.");

                    case ASK_SCORE -> "I'll save my feedback for the end.";
                    case MAY_PROCEED -> transcript.vary("Sure, go ahead.", "Yes, that's fine.");
                    case MAY_LOOK_UP ->
                        "Looking up syntax or documentation is fine. Just don't search for the solution.";

                    default -> null;
                });
    }

    /// Once the interviewer has no more questions, the facts of the exercise answer nothing.
    static String afterClosing(CandidateMessage message, Transcript transcript, Duration left) {
        if (message.act() == DialogueAct.ASK_TIME_LEFT) {
            return timeLeft(left);
        }
        if (message.text().contains("?")) {
            return transcript.vary(
                    "I have what I need on this one. We'll go over it in the debrief.",
                    "Let's save that for the debrief.");
        }
        return message.has("thanks") ? "Thanks for your time." : "Okay.";
    }

    public static String timeLeft(Duration left) {
        if (!left.isPositive()) {
            return "We're out of time, so finish your thought, and let's wrap up.";
        }
        long minutes = left.plusSeconds(30).toMinutes();
        return minutes <= 1 ? "We have about a minute left." : "We have about " + minutes + " minutes left.";
    }
}
