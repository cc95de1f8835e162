package onsite.career.application;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/// Formats dates the way people say them.
public final class DateLabels {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEEE", Locale.US);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("MMMM d", Locale.US);
    private static final DateTimeFormatter FULL = DateTimeFormatter.ofPattern("EEEE, MMMM d", Locale.US);
    private static final DateTimeFormatter SHORT = DateTimeFormatter.ofPattern("EEE, MMM d", Locale.US);
    private static final DateTimeFormatter MONTH = DateTimeFormatter.ofPattern("MMMM", Locale.US);
    private static final DateTimeFormatter YEAR = DateTimeFormatter.ofPattern("MMMM uuuu", Locale.US);

    private DateLabels() {}

    /// Such as `tomorrow`, `on Thursday` or `on February 10`.
    public static String in(LocalDate date, LocalDate today) {
        long days = ChronoUnit.DAYS.between(today, date);
        if (days >= -1 && days <= 1) {
            return days == 0 ? "today" : days == 1 ? "tomorrow" : "yesterday";
        }
        return "on " + (days > 0 && days < 7 ? DAY : DATE).format(date);
    }

    /// Such as `Today` or `Fri, Feb 5`.
    public static String brief(LocalDate date, LocalDate today) {
        return date.equals(today) ? "Today" : SHORT.format(date);
    }

    /// `Due today`, or such as `Overdue since Fri, Feb 5`.
    public static String due(LocalDate date, LocalDate today) {
        return date.isBefore(today) ? "Overdue since " + brief(date, today) : "Due today";
    }

    /// Such as `Wednesday, February 10`.
    public static String full(LocalDate date) {
        return FULL.format(date);
    }

    /// Such as `August`, or `August 2026` in another year.
    static String month(LocalDate date, LocalDate today) {
        return (date.getYear() == today.getYear() ? MONTH : YEAR).format(date);
    }
}
