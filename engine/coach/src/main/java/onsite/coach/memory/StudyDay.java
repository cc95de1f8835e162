package onsite.coach.memory;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/// A day of study runs from 4 in the morning to 4 in the morning, as in Anki, so a late session
/// counts as one day. It follows the wall clock when daylight saving time begins or ends.
public final class StudyDay {
    private static final int START_HOUR = 4;

    private StudyDay() {}

    public static LocalDate of(Instant at, ZoneId zone) {
        LocalDate date = LocalDate.ofInstant(at, zone);
        return at.isBefore(start(date, zone)) ? date.minusDays(1) : date;
    }

    public static Instant start(LocalDate day, ZoneId zone) {
        return day.atTime(START_HOUR, 0).atZone(zone).toInstant();
    }
}
