package onsite.app.platform.text;

import java.time.Duration;
import onsite.exercise.text.HumanFormat;

/// Formats durations for people.
public final class DurationFormat {
    private DurationFormat() {}

    /// Such as `1 min`, `3 days` or `5 months`. Rounds to the nearest unit, so that an item just postponed by two
    /// days still shows two.
    public static String words(Duration wait) {
        if (wait.toMinutes() < 1) {
            return wait.isPositive() ? "1 min" : "now";
        }
        long minutes = Math.round(wait.toSeconds() / 60.0);
        if (minutes < 60) {
            return minutes + " min";
        }
        long hours = Math.round(minutes / 60.0);
        if (hours < 24) {
            return hours + " h";
        }
        long days = Math.round(hours / 24.0);
        if (days < 60) {
            return HumanFormat.count(days, "day");
        }
        return days < 730
                ? Math.round(days / 30.4) + " months"
                : String.format(java.util.Locale.ROOT, "%.1f years", days / 365.25);
    }
}
