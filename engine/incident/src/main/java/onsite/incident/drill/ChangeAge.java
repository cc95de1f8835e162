package onsite.incident.drill;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.text.HumanFormat;

/// Converts between minutes and the age of a change in words, such as `3 days`.
final class ChangeAge {
    static final int DAY = 24 * 60;

    private static final Pattern AGE = Pattern.compile("(\\d{1,3}) ([a-z]+?)s?");
    private static final Map<String, Integer> UNITS =
            Map.of("minute", 1, "hour", 60, "day", DAY, "week", 7 * DAY, "month", 30 * DAY, "year", 365 * DAY);

    private ChangeAge() {}

    /// Empty for other words, which a drill may use.
    static Optional<Integer> minutes(String words) {
        Matcher age = AGE.matcher(words);
        return age.matches()
                ? Optional.ofNullable(UNITS.get(age.group(2))).map(unit -> unit * Integer.parseInt(age.group(1)))
                : Optional.empty();
    }

    /// Rounds down.
    static String words(int minutes) {
        String unit = unitFor(minutes);
        return HumanFormat.count(minutes / UNITS.getOrDefault(unit, 1), unit);
    }

    private static String unitFor(int minutes) {
        if (minutes < 60) {
            return "minute";
        }
        if (minutes < DAY) {
            return "hour";
        }
        return minutes < 60 * DAY ? "day" : "month";
    }
}
