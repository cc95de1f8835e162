package onsite.app.study.plan;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.Journal;
import onsite.career.application.Appointment;
import onsite.career.application.FollowUp;

/// The upcoming interviews and deadlines, which pages show above any practice.
///
/// @param all in order, from today on
public record UpcomingDates(List<FollowUp> all, LocalDate today) {
    private static final int WEEK = 7;

    public UpcomingDates {
        all = List.copyOf(all);
    }

    static UpcomingDates of(Journal journal, StudyPlanService planning) {
        LocalDate today = planning.date();
        return new UpcomingDates(
                new ApplicationStore(journal).board(planning.zone(), today).fixed(), today);
    }

    UpcomingDates withinAWeek() {
        return new UpcomingDates(
                all.stream()
                        .filter(each -> !each.on().isAfter(today.plusDays(WEEK)))
                        .toList(),
                today);
    }

    Stream<FollowUp> on(LocalDate day) {
        return all.stream().filter(each -> each.on().equals(day));
    }

    /// The next one today. An interview is over an hour after it began.
    Optional<FollowUp> next(LocalDateTime now) {
        return on(today)
                .filter(each -> !each.is(Appointment.Kind.INTERVIEW)
                        || each.time()
                                .filter(time -> today.atTime(time).plusHours(1).isBefore(now))
                                .isEmpty())
                .findFirst();
    }

    /// Such as `Tomorrow, 14:30: Google onsite`.
    List<String> lines() {
        return all.stream().map(each -> each.when(today) + ": " + each.title()).toList();
    }
}
