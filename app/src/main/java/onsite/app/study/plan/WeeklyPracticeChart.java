package onsite.app.study.plan;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.JournalEntry;
import onsite.coach.memory.StudyDay;
import onsite.exercise.text.HumanFormat;

/// The bar chart of this week's practice time, from Monday to Sunday.
///
/// @param total such as `6½ of 12 h`; empty if nothing was done or planned
public record WeeklyPracticeChart(String total, List<Bar> bars) {
    /// In SVG units.
    private static final int HEIGHT = 80;

    /// @param off whether nothing is planned, and nothing was done
    /// @param done and planned heights
    /// @param words such as `Monday: 2 h`
    public record Bar(String name, boolean today, boolean off, int done, int planned, String words) {}

    public WeeklyPracticeChart {
        bars = List.copyOf(bars);
    }

    /// One day's goal.
    private record Goal(int minutes, boolean off) {
        static final Goal NONE = new Goal(0, false);
    }

    static WeeklyPracticeChart of(PracticeHistory practice, LocalDate today) {
        PracticeSnapshot remembered = practice.now();
        List<LocalDate> days = today.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
                .datesUntil(today.with(TemporalAdjusters.next(DayOfWeek.MONDAY)))
                .toList();
        Map<LocalDate, Goal> goals = goals(practice, days, today);
        int most = days.stream()
                .mapToInt(
                        day -> Math.max(done(remembered, day), goal(goals, day).minutes()))
                .max()
                .orElse(0);
        int done = days.stream().mapToInt(day -> done(remembered, day)).sum();
        int planned = goals.values().stream().mapToInt(Goal::minutes).sum();
        List<Bar> bars = days.stream()
                .map(day -> bar(day, day.equals(today), goal(goals, day), done(remembered, day), Math.max(most, 1)))
                .toList();
        return new WeeklyPracticeChart(total(done, planned), bars);
    }

    private static Goal goal(Map<LocalDate, Goal> goals, LocalDate day) {
        return goals.getOrDefault(day, Goal.NONE);
    }

    /// A past day keeps the hours and days off that the plan had when that day ended. Empty without a plan.
    private static Map<LocalDate, Goal> goals(PracticeHistory practice, List<LocalDate> days, LocalDate today) {
        Optional<StoredInterviewTarget> target = practice.target();
        if (target.isEmpty()) {
            return Map.of();
        }
        var versions = practice.schedule().versions();
        Map<LocalDate, Goal> goals = new HashMap<>();
        for (LocalDate day : days) {
            StoredInterviewTarget settings = target.get();
            if (day.isBefore(today)) {
                Instant end = StudyDay.start(day.plusDays(1), practice.zone());
                settings = versions.reversed().stream()
                        .filter(version -> version.at().isBefore(end))
                        .findFirst()
                        .map(JournalEntry::body)
                        .orElse(settings);
            }
            boolean off = settings.isOff(day);
            int minutes = !off && isBeforeAnInterview(target.get(), day)
                    ? settings.time().on(day)
                    : 0;
            goals.put(day, new Goal(minutes, off));
        }
        return Map.copyOf(goals);
    }

    /// Whether the plan has begun by that day, and has an interview after it, but none on it.
    private static boolean isBeforeAnInterview(StoredInterviewTarget target, LocalDate day) {
        return !day.isBefore(target.startedOn())
                && !target.from(day.plusDays(1)).isEmpty()
                && target.all().noneMatch(each -> each.date().equals(day));
    }

    private static String total(int done, int planned) {
        if (done == 0) {
            return planned == 0 ? "" : "Goal: " + HumanFormat.minutes(planned);
        }
        if (planned == 0) {
            return HumanFormat.minutes(done);
        }
        return (done < 60 ? done + " min" : hours(done)) + " of " + hours(planned) + " h";
    }

    private static Bar bar(LocalDate day, boolean today, Goal goal, int done, int most) {
        int planned = goal.minutes();
        return new Bar(
                day.getDayOfWeek().getDisplayName(TextStyle.SHORT, Locale.US),
                today,
                goal.off() && done == 0,
                Math.ceilDiv(done * HEIGHT, most),
                planned * HEIGHT / most,
                day.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.US)
                        + ": "
                        + HumanFormat.minutes(done)
                        + (planned == 0 ? "" : " of " + HumanFormat.minutes(planned)));
    }

    private static int done(PracticeSnapshot remembered, LocalDate day) {
        return remembered.on(day).minutesInAll();
    }

    /// Rounded to the nearest half hour.
    private static String hours(int minutes) {
        long halves = Math.round(minutes / 30.0);
        String whole = halves < 2 && halves % 2 == 1 ? "" : String.valueOf(halves / 2);
        return whole + (halves % 2 == 1 ? "½" : "");
    }

    public String words() {
        return bars.stream().map(Bar::words).collect(Collectors.joining(", "));
    }
}
