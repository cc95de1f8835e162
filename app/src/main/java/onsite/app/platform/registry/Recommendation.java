package onsite.app.platform.registry;

import java.util.Optional;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;

/// A recommendation, as `next.jte` shows it.
///
/// @param exercise the first card for cards; empty for a mock round or a follow-up
/// @param text a teaser question, or why it's due; may be empty
/// @param minutes the expected time
/// @param note beside the minutes, such as `Typical at Google`; may be empty
/// @param button such as `Start`
/// @param address the URL of its page
/// @param round that the button starts, if it's a mock round
/// @param listed whether it's on today's list, or homework
public record Recommendation(
        Optional<ExerciseId> exercise,
        String title,
        String text,
        ExerciseThumbnail sketch,
        int minutes,
        String note,
        String button,
        String address,
        Optional<RoundType> round,
        boolean listed) {

    public boolean is(ExerciseId id) {
        return exercise.filter(id::equals).isPresent();
    }

    /// Such as `20 min · Typical at Google`.
    public String aside() {
        return minutes + " min" + (note.isEmpty() ? "" : " · " + note);
    }
}
