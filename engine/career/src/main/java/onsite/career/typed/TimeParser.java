package onsite.career.typed;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.career.typed.ParseResult.Choice;

/// Parses times of day and durations.
final class TimeParser {
    private static final String NUMBER = "([0-9]{1,5}(?:[.,][0-9]{1,2})?|[.,][0-9]{1,2})";
    private static final String MINUTES = " ?(?:m|mins?|minutes?)\\.?";
    private static final Pattern TIME =
            Pattern.compile("(?:at )?([0-9]{1,2})(?:[:.h ]?([0-9]{2})(?::[0-9]{2}(?:\\.[0-9]+)?)?)?"
                    + " ?(?:([ap])\\.? ?(?:m\\.?)?|(h|uhr)|o'clock)?");
    private static final Pattern HOURS =
            Pattern.compile(NUMBER + " ?(?:h|hrs?|hours?)\\.?(?:,? ?(?:and )?([0-5]?[0-9])(?:" + MINUTES + ")?)?");
    private static final Pattern CLOCK = Pattern.compile("([0-9]{1,3}):([0-5][0-9])(?: ?h)?");
    private static final Pattern PLAIN = Pattern.compile(NUMBER + "(" + MINUTES + ")?");
    private static final Pattern MONTHS = Pattern.compile(NUMBER + "[ -]?(?:(y|yrs?|years?)|m|mos?|months?)?");

    private TimeParser() {}

    static ParseResult<LocalTime> time(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.matches("(12 )?(noon|midnight)")) {
            return ParseResult.of(lower.endsWith("noon") ? LocalTime.NOON : LocalTime.MIDNIGHT);
        }
        Matcher time = TIME.matcher(lower);
        if (!time.matches()) {
            return ParseResult.refuse(InputParser.quoted(text)
                    + (lower.matches(".*[0-9].* ([a-z]{1,3}t|utc|gmt)([-+][0-9:]+)?")
                            ? " has a time zone. Enter the time on your own clock."
                            : " isn't a time. Enter one such as 2pm or 14:30."));
        }
        int hour = Integer.parseInt(time.group(1));
        int minute = time.group(2) == null ? 0 : Integer.parseInt(time.group(2));
        String half = time.group(3);
        if (hour > 23 || minute > 59 || (hour > 12 && "a".equals(half)) || (hour == 0 && "p".equals(half))) {
            return ParseResult.refuse(
                    InputParser.quoted(text) + " isn't a valid time. Enter a time such as 2pm or 14:30.");
        }
        if (half != null) {
            return ParseResult.of(LocalTime.of(hour % 12 + (half.equals("p") ? 12 : 0), minute));
        }
        // Few appointments are before 8 in the morning.
        if (time.group(1).matches("[1-7]") && time.group(4) == null) {
            String clock = hour + (minute < 10 ? ":0" : ":") + minute;
            return ParseResult.ask("Is " + text + " a.m. or p.m.?", Choice.of(clock + " pm"), Choice.of(clock + " am"));
        }
        return ParseResult.of(LocalTime.of(hour, minute));
    }

    static ParseResult<Duration> duration(String text, ChronoUnit unit) {
        String lower = text.toLowerCase(Locale.ROOT);
        Matcher hours = HOURS.matcher(lower);
        Matcher clock = CLOCK.matcher(lower);
        if (hours.matches() || clock.matches()) {
            Matcher parts = hours.matches() ? hours : clock;
            int more = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
            return ParseResult.of(hours(number(parts.group(1))).plusMinutes(more));
        }
        Matcher plain = PLAIN.matcher(lower);
        if (!plain.matches()) {
            return ParseResult.refuse(
                    InputParser.quoted(text) + " isn't a length of time. Enter one such as 45 min or 1h 30.");
        }
        BigDecimal number = number(plain.group(1));
        if (plain.group(2) == null && unit == ChronoUnit.HOURS) {
            return ParseResult.of(hours(number));
        }
        if (CountParser.isWhole(number)) {
            return ParseResult.of(Duration.ofMinutes(number.longValue()));
        }
        return plain.group(2) == null
                ? ParseResult.ask(
                        "Does " + text + " mean hours?", Choice.of(hours(number).toMinutes() + " minutes"))
                : ParseResult.refuse(InputParser.quoted(text) + " isn't a whole number of minutes. Round it.");
    }

    static ParseResult<Integer> months(String text) {
        Matcher months = MONTHS.matcher(text.toLowerCase(Locale.ROOT));
        if (months.matches()) {
            BigDecimal count = number(months.group(1)).multiply(BigDecimal.valueOf(months.group(2) == null ? 1 : 12));
            if (CountParser.isWhole(count)) {
                return ParseResult.of(count.intValue());
            }
        }
        return ParseResult.refuse(InputParser.quoted(text) + " isn't a whole number of months. Enter one such as 12.");
    }

    private static BigDecimal number(String digits) {
        return new BigDecimal(digits.replace(',', '.'));
    }

    private static Duration hours(BigDecimal hours) {
        return Duration.ofMinutes(hours.multiply(BigDecimal.valueOf(60))
                .setScale(0, RoundingMode.HALF_UP)
                .longValue());
    }
}
