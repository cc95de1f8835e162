package onsite.app.progress;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.app.mock.StageTimes;
import onsite.app.practice.Exercises;
import onsite.app.practice.NextStep;
import onsite.coach.loop.Discipline;
import onsite.coach.loop.Loop;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;

/// How practice has gone so far.
///
/// @param weeks oldest first, of seven days each from Monday
/// @param active on how many of the last 28 days something was done
/// @param retention by week, oldest first; weeks without a review are left out
/// @param recall by the time since a card was last seen
/// @param goal such as `21 days to Google`; empty without a plan
/// @param summary where the candidate stands, in one or two sentences
/// @param next what to do next
/// @param loop that the candidate prepares for
/// @param selfRated rounds whose estimate rests on the candidate's own ratings
/// @param rounds of that loop, the least ready first
/// @param stages of rounds that were practiced
/// @param coming the next days on which cards are due
public record ProgressView(
        List<Week> weeks,
        int active,
        List<Recall> retention,
        List<Coming> coming,
        RecallCurve recall,
        List<Mistake> mistakes,
        String goal,
        List<String> summary,
        Optional<NextStep> next,
        Loop loop,
        Set<Discipline> selfRated,
        List<RoundReadiness> rounds,
        List<StageTimes.OfRound> stages,
        int solved,
        int cards,
        int cardsThere) {

    /// @param month named above the first week in it, otherwise empty
    public record Week(String month, List<Day> days) {}

    /// @param level 0 (nothing) to 4
    /// @param words of date and what was done
    public record Day(int level, String words, boolean future) {}

    /// @param share such as `92%`
    /// @param height in percent
    public record Recall(String week, int reviews, String share, int height) {}

    public record Coming(String day, int cards) {}

    /// @param training problems that train against it, the best first
    public record Mistake(String verdict, int count, String advice, List<Training> training) {}

    public record Training(String name, String address) {}

    public boolean hasPractice() {
        return weeks.stream().flatMap(week -> week.days().stream()).anyMatch(day -> day.level() > 0);
    }

    public boolean isOnTrack(RoundReadiness round) {
        return round.isOnTrack() && !selfRated.contains(round.discipline());
    }

    /// The list of exercises for a round.
    public static String exercises(RoundReadiness round) {
        return Exercises.list(
                switch (round.discipline()) {
                    case CODING -> ExerciseId.PROBLEM;
                    case DESIGN -> Exercises.SYSTEM_DESIGN;
                    case OBJECT_DESIGN -> Exercises.OBJECT;
                    case BEHAVIORAL, DOMAIN -> ExerciseId.QUESTION;
                });
    }

    /// Such as `3 in 10`.
    public static String chance(RoundReadiness round) {
        if (!round.isKnown()) {
            return "Not tried yet";
        }
        return round.inTen() == 0 ? "Under 1 in 10" : round.inTen() + " in 10";
    }

    /// How many of ten cards the candidate remembered lately.
    public long remembered() {
        int reviews = retention.stream().mapToInt(Recall::reviews).sum();
        double recalled = retention.stream()
                .mapToDouble(week -> week.reviews() * week.height())
                .sum();
        return reviews == 0 ? 0 : Math.round(recalled / reviews / 10);
    }
}
