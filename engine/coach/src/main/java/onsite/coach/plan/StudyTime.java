package onsite.coach.plan;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;

/// How many minutes a candidate has on each study day.
///
/// @param usual on any day that the maps don't name
/// @param byDay the days of the week that differ
/// @param byDate single days that differ, such as a busy one
public record StudyTime(int usual, Map<DayOfWeek, Integer> byDay, Map<LocalDate, Integer> byDate) {
    private static final Set<DayOfWeek> WEEKEND = Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);

    public StudyTime {
        byDay = byDay.entrySet().stream()
                .filter(each -> each.getValue() != usual)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        byDate = Map.copyOf(byDate);
    }

    /// The same on every day.
    public static StudyTime of(int minutes) {
        return of(minutes, Map.of());
    }

    public static StudyTime of(int usual, Map<DayOfWeek, Integer> byDay) {
        return new StudyTime(usual, byDay, Map.of());
    }

    public StudyTime with(LocalDate date, int minutes) {
        var dates = new HashMap<>(byDate);
        dates.put(date, minutes);
        return new StudyTime(usual, byDay, dates);
    }

    public int on(LocalDate date) {
        return byDate.getOrDefault(date, on(date.getDayOfWeek()));
    }

    public int on(DayOfWeek day) {
        return byDay.getOrDefault(day, usual);
    }

    /// The minutes of each day of the week that isn't off, from Monday on.
    public IntStream week(Set<DayOfWeek> daysOff) {
        return Stream.of(DayOfWeek.values())
                .filter(day -> !daysOff.contains(day))
                .mapToInt(this::on);
    }

    /// Such as `1 hour, or 3 hours on weekends`.
    public String words() {
        Map<Integer, Set<DayOfWeek>> daysByMinutes = new TreeMap<>();
        byDay.forEach((day, minutes) ->
                daysByMinutes.computeIfAbsent(minutes, _ -> new TreeSet<>()).add(day));
        var words = new StringBuilder(words(usual));
        daysByMinutes.forEach((minutes, days) -> words.append(", or " + words(minutes) + " on " + words(days)));
        return words.toString();
    }

    private static String words(Set<DayOfWeek> days) {
        if (days.equals(WEEKEND)) {
            return "weekends";
        }
        return HumanFormat.list(days.stream()
                .map(day -> day.getDisplayName(TextStyle.FULL, Locale.US) + "s")
                .toList());
    }

    /// Such as `1 hour 30 minutes`.
    public static String words(int minutes) {
        if (minutes % 60 == 0) {
            return HumanFormat.count(minutes / 60, "hour");
        }
        return minutes < 60
                ? minutes + " minutes"
                : HumanFormat.count(minutes / 60, "hour") + " " + minutes % 60 + " minutes";
    }
}
