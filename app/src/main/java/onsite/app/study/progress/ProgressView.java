package onsite.app.study.progress;

import java.util.List;
import onsite.app.platform.practice.PracticeSummary;
import onsite.app.platform.rounds.MedianStageDurations;
import onsite.debrief.HabitTrend;

/// The view model of the Progress page.
///
/// @param weeks oldest first, each seven days from Monday
/// @param retention by week, oldest first; omits weeks without a review
/// @param recall by the time since a card was last seen
/// @param mistakes the latest that hints named, newest first
/// @param failures the most frequent verdict first
/// @param goal such as `21 days to Google`; empty without an interview ahead
/// @param habits that recur in debriefs
/// @param stages the stage times of practiced rounds
/// @param coming the next days on which cards are due
public record ProgressView(
        List<Week> weeks,
        PracticeSummary practice,
        HelpedProblems help,
        List<Recall> retention,
        List<Coming> coming,
        ForgettingCurveChart recall,
        List<Mistake> mistakes,
        List<Failure> failures,
        String goal,
        ReadinessView readiness,
        List<HabitTrend> habits,
        List<MedianStageDurations.OfRound> stages,
        int cards,
        int cardsThere) {

    /// @param month the label above a month's first week; otherwise empty
    public record Week(String month, List<Day> days) {}

    /// @param level 0 (nothing) to 4
    /// @param words the date and a summary of the practice
    public record Day(int level, String words, boolean future) {}

    public record Recall(String week, int recalled, int reviews) {}

    /// @param cards such as `5 due`
    public record Coming(String day, String cards) {}

    /// @param hint in Markdown
    public record Mistake(String problem, String address, String hint) {}

    /// @param training suggested problems, best first
    public record Failure(String verdict, int count, String advice, List<Training> training) {}

    public record Training(String name, String address) {}

    public int failedSubmissions() {
        return failures.stream().mapToInt(Failure::count).sum();
    }

    public boolean hasPractice() {
        return weeks.stream().flatMap(week -> week.days().stream()).anyMatch(day -> day.level() > 0);
    }

    /// Such as `In 3 of your last 5 rounds. Fading: not in the last 2.`
    public static String describe(HabitTrend trend) {
        int rounds = trend.rounds().size();
        String often = trend.times() == rounds
                ? "In each of the last " + rounds
                : "In " + trend.times() + " of the last " + rounds;
        String lately = trend.isFading()
                ? " Fading: not in the last " + trend.roundsWithout() + "."
                : trend.roundsWithout() == 1 ? " Not in the latest one." : "";
        return often + " rounds that could show it." + lately;
    }
}
