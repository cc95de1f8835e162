package onsite.interviewer;

import java.util.HashSet;
import java.util.Set;

/// Decides which help costs like a hint. As in a real interview, the first nudge is free.
public final class CountedHelp {
    private final Set<Topic> given = new HashSet<>();
    private boolean hasNudged;

    /// Takes the interviewer's next reply, and returns whether its help counts.
    public boolean add(Reply reply) {
        // A corrected message may get the same help again.
        if (reply.help() == 0 || !given.add(subject(reply))) {
            return false;
        }
        if (reply.help() == Reply.NUDGE && !hasNudged) {
            hasNudged = true;
            return false;
        }
        return true;
    }

    /// A model's topic doesn't tell two pieces of help apart.
    private static Topic subject(Reply reply) {
        return reply.model().isEmpty() ? reply.topic() : Topic.Hint.of(reply.words());
    }
}
