package onsite.coach.session;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Grade;

/// The scale of the exercises that are judged by running them, such as a code review or a task with levels.
public final class Points {

    public static final int MOST = 20;
    private static final int STRONG = 18;
    private static final int YES = 14;
    private static final int NO = 5;

    private Points() {}

    /// Such as `16 of 20: Yes`.
    public static String words(int points, Optional<Grade> vote) {
        return vote.map(it -> points + " of " + MOST + ": " + it.label()).orElse("Not enough to tell");
    }

    /// @param convincing whether it has what a strong yes needs beyond points
    public static Grade vote(int points, boolean convincing) {
        if (points >= STRONG && convincing) {
            return Grade.STRONG_YES;
        }
        return points >= YES ? Grade.YES : points >= NO ? Grade.NO : Grade.STRONG_NO;
    }

    /// Why a score isn't a strong yes; empty if it is one, or if the points explain it.
    ///
    /// @param lacks what it would have needed, such as `a test of your own`
    public static String withheld(int points, List<String> lacks) {
        return points < STRONG || lacks.isEmpty() ? "" : "A strong yes also takes " + String.join(" and ", lacks) + ".";
    }

    /// Whether a round ended in its first third, too early to hold a failure against anyone.
    public static boolean isEarly(Duration used, Duration planned) {
        return used.multipliedBy(3).compareTo(planned) < 0;
    }
}
