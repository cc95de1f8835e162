package onsite.migrations.rounds;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Grade;

/// The scorecard for one exercise of a round.
///
/// @param vote empty if there's too little evidence
/// @param headline what worked and what didn't, in one or two short sentences
/// @param weakest the row that lost the most points; empty if none did
/// @param withheld why it isn't a strong yes despite enough points, as a sentence; may be empty
public record Scorecard(
        List<Mark> marks, Optional<Grade> vote, List<String> headline, Optional<Mark> weakest, String withheld) {
    public static final int MOST = 20;
    private static final int STRONG = 18;
    private static final int YES = 14;
    private static final int NO = 5;

    /// One row of the scorecard.
    ///
    /// @param at when it was decided, on the exercise's timer
    /// @param measured the reason for the points, as a sentence
    /// @param flaw the headline if points were lost
    /// @param advice how to improve
    public record Mark(String name, int points, int most, Duration at, String measured, String flaw, String advice) {
        int lost() {
            return most - points;
        }
    }

    Scorecard(List<Mark> marks, Optional<Grade> vote, List<String> headline, Optional<Mark> weakest) {
        this(marks, vote, headline, weakest, "");
    }

    int points() {
        return marks.stream().mapToInt(Mark::points).sum();
    }

    /// The points on offer: fewer than 20 if rows were left out, and 0 if a verdict alone decides.
    int most() {
        return marks.stream().mapToInt(Mark::most).sum();
    }

    /// The scorecard of an interview that was scored on its own page.
    static Scorecard reported(int points, Optional<Grade> vote, String headline) {
        var all = new Mark("Design", points, MOST, Duration.ZERO, "", "", "");
        return new Scorecard(List.of(all), vote, List.of(headline), Optional.empty());
    }

    /// Such as `16 of 20: Yes`.
    public static String words(int points, Optional<Grade> vote) {
        return vote.map(it -> points + " of " + MOST + ": " + it.label()).orElse("Not enough to tell");
    }

    /// The vote for a score out of 20, in any kind of round.
    ///
    /// @param convincing whether it has what a strong yes needs beyond points
    public static Grade vote(int points, boolean convincing) {
        if (points >= STRONG && convincing) {
            return Grade.STRONG_YES;
        }
        return points >= YES ? Grade.YES : points >= NO ? Grade.NO : Grade.STRONG_NO;
    }

    /// Why a score isn't a strong yes; empty if it is one, or if the points explain it.
    ///
    /// @param lacks what it would have needed, such as `a medium or hard problem`
    public static String withheld(int points, List<String> lacks) {
        return points < STRONG || lacks.isEmpty() ? "" : "A strong yes also takes " + String.join(" and ", lacks) + ".";
    }

    /// Whether a round ended in its first third, too early to hold a failure against anyone.
    public static boolean isEarly(Duration used, Duration planned) {
        return used.multipliedBy(3).compareTo(planned) < 0;
    }
}
