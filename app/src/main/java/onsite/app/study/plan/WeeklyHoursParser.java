package onsite.app.study.plan;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.app.study.plan.InterviewTargetInput.InvalidTargetException;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.coach.plan.InterviewTargetValidator;
import onsite.coach.plan.StudyTime;

/// Reads the hours of a week: one value for every day, two for weekdays and weekends, or seven from Monday on. A day
/// with 0 hours is a day off.
final class WeeklyHoursParser {
    static final String FIELD = "hours";

    /// Where a comma is the decimal point, people write quarters of an hour like this.
    private static final Pattern DECIMAL_COMMA = Pattern.compile("\\d+,(5|25|50|75)\\b.*");

    /// @param daysOff the days with 0 hours
    record Week(StudyTime time, Set<DayOfWeek> daysOff) {}

    private WeeklyHoursParser() {}

    /// The form's field for one day.
    static String field(DayOfWeek day) {
        return FIELD + "-" + day.name().toLowerCase(Locale.ROOT);
    }

    /// @param byDay what was typed for single days; it wins unless it's blank
    /// @throws InvalidTargetException for the first invalid value
    static Week read(String hours, Map<DayOfWeek, String> byDay) {
        List<String> values = values(hours.strip());
        Map<DayOfWeek, Integer> minutes = new EnumMap<>(DayOfWeek.class);
        for (DayOfWeek day : DayOfWeek.values()) {
            String own = byDay.getOrDefault(day, "");
            minutes.put(day, own.isBlank() ? minutes(FIELD, value(values, day)) : minutes(field(day), own));
        }
        Set<DayOfWeek> off = EnumSet.allOf(DayOfWeek.class);
        minutes.values().removeIf(each -> each == 0);
        off.removeAll(minutes.keySet());
        if (minutes.isEmpty()) {
            throw new InvalidTargetException(
                    FIELD, InterviewTargetValidator.ofTime(0).orElseThrow());
        }
        int usual = values.stream()
                .map(each -> minutes(FIELD, each))
                .filter(each -> each > 0)
                .findFirst()
                .orElseGet(() -> Collections.min(minutes.values()));
        return new Week(StudyTime.of(usual, minutes), off);
    }

    private static List<String> values(String hours) {
        List<String> values = List.of(hours.split("[,;]", -1));
        if (values.size() == 2 && DECIMAL_COMMA.matcher(hours).matches()) {
            return List.of(hours);
        }
        if (values.size() != 1 && values.size() != 2 && values.size() != DayOfWeek.values().length) {
            throw new InvalidTargetException(
                    FIELD,
                    "That's " + values.size()
                            + " values. Enter one for every day, two for weekdays and weekends, or seven from Monday on.");
        }
        return values;
    }

    private static String value(List<String> values, DayOfWeek day) {
        return switch (values.size()) {
            case 1 -> values.getFirst();
            case 2 -> day.compareTo(DayOfWeek.SATURDAY) < 0 ? values.getFirst() : values.getLast();
            default -> values.get(day.getValue() - 1);
        };
    }

    private static int minutes(String field, String text) {
        ParseResult<Duration> reading = InputParser.duration(text, ChronoUnit.HOURS);
        int minutes = (int) reading.found()
                .orElseThrow(() -> new InvalidTargetException(field, reading))
                .toMinutes();
        if (minutes == 0) {
            return 0; // a day off
        }
        Optional<String> complaint = InterviewTargetValidator.ofTime(minutes);
        if (complaint.isPresent()) {
            throw new InvalidTargetException(field, complaint.get());
        }
        return minutes;
    }
}
