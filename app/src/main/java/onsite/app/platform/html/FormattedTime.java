package onsite.app.platform.html;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A formatted timestamp.
///
/// @param words such as `5 min ago`, or the date if it's long ago
/// @param exact date and time
/// @param iso for the HTML `time` element
public record FormattedTime(String words, String exact, String iso) {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMM d, uuuu", Locale.US);
    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("h:mm a", Locale.US);

    public static FormattedTime of(Instant at, Instant now, ZoneId zone) {
        ZonedDateTime there = at.atZone(zone);
        String exact = DAY.format(there) + ", " + HOUR.format(there);
        return new FormattedTime(words(there, now.atZone(zone)), exact, at.toString());
    }

    /// Such as `Dec 8, 2026`.
    public String day() {
        return exact.substring(0, exact.lastIndexOf(','));
    }

    private static String words(ZonedDateTime at, ZonedDateTime now) {
        Duration ago = Duration.between(at, now);
        if (ago.toMinutes() < 1) {
            return "just now";
        }
        if (ago.toHours() < 1) {
            return ago.toMinutes() + " min ago";
        }
        if (at.toLocalDate().equals(now.toLocalDate())) {
            return "today " + HOUR.format(at);
        }
        if (at.toLocalDate().equals(now.toLocalDate().minusDays(1))) {
            return "yesterday " + HOUR.format(at);
        }
        return DAY.format(at);
    }
}
