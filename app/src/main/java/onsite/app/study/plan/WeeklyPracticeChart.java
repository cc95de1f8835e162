package onsite.app.study.plan;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.schedule.StoredInterviewTarget;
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

    static WeeklyPracticeChart of(
            PracticeSnapshot remembered, Optional<StoredInterviewTarget> target, LocalDate today) {
        List<LocalDate> days = today.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
                .datesUntil(today.with(TemporalAdjusters.next(DayOfWeek.MONDAY)))
                .toList();
        int most = days.stream()
                .mapToInt(day -> Math.max(done(remembered, day), planned(target, day)))
                .max()
                .orElse(0);
        int done = days.stream().mapToInt(day -> done(remembered, day)).sum();
        int planned = days.stream().mapToInt(day -> planned(target, day)).sum();
        return new WeeklyPracticeChart(
                total(done, planned),
                days.stream()
                        .map(day -> bar(
                                day,
                                day.equals(today),
                                target.filter(there -> there.isOff(day)).isPresent(),
                                done(remembered, day),
                                planned(target, day),
                                Math.max(most, 1)))
                        .toList());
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

    private static Bar bar(LocalDate day, boolean today, boolean off, int done, int planned, int most) {
        return new Bar(
                day.getDayOfWeek().getDisplayName(TextStyle.SHORT, Locale.US),
                today,
                off && done == 0,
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

    private static int planned(Optional<StoredInterviewTarget> target, LocalDate day) {
        return target.filter(there -> !day.isBefore(there.startedOn())
                        && !there.from(day.plusDays(1)).isEmpty())
                .filter(there -> there.all().noneMatch(each -> each.date().equals(day)))
                .filter(there -> !there.isOff(day))
                .map(there -> there.time().on(day))
                .orElse(0);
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
