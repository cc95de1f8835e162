package onsite.app.study.plan;

import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.CalendarFile;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.career.application.Appointment;
import onsite.career.application.FollowUp;
import onsite.coach.loop.InterviewLoop;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.exercise.interview.Company;

/// Exports a plan as iCalendar: an all-day event for each study day, and one for each interview. Event ids are stable,
/// so reimporting a new plan replaces the old events.
public final class PlanCalendar {
    private PlanCalendar() {}

    static String of(Plan plan, StoredInterviewTarget target, Journal journal, StudyPlanService planning) {
        UpcomingDates dates = UpcomingDates.of(journal, planning);
        int revision = journal.entries(StoredInterviewTarget.KIND).count() + new ApplicationStore(journal).revision();
        var calendar = new CalendarFile("Plan", revision, planning.now());
        for (PlanDay day : plan.days()) {
            calendar.add(
                    "study-" + day.date(),
                    day.date(),
                    "Onsite: " + day.minutes() + " minutes (" + day.phase().label() + ")",
                    Stream.concat(
                                    dates.on(day.date())
                                            .map(each -> each.time()
                                                            .map(time -> time + " ")
                                                            .orElse("")
                                                    + each.title()),
                                    Stream.concat(
                                            day.sessions().stream().map(PlanCalendar::line),
                                            Checklist.of(day, target.time().on(day.date())).overrun().stream()))
                            .collect(Collectors.joining("\n")));
        }
        for (StoredInterviewTarget.Interview each : target.from(plan.target().date())) {
            String name =
                    each.company().flatMap(planning::company).map(Company::name).orElse(InterviewLoop.TYPICAL.name());
            if (each.hasDate()) {
                interview(calendar, "interview-" + each.originalDate(), each.date(), name, dates);
            }
        }
        return calendar.text();
    }

    private static void interview(CalendarFile calendar, String id, LocalDate date, String name, UpcomingDates dates) {
        Optional<FollowUp> timed = dates.on(date)
                .filter(each ->
                        each.is(Appointment.Kind.INTERVIEW) && each.time().isPresent())
                .findFirst();
        timed.ifPresentOrElse(
                each -> calendar.add(
                        id,
                        date.atTime(each.time().orElseThrow()),
                        "Interview: " + each.application().company(),
                        each.why(),
                        true),
                () -> calendar.add(id, date, "Interview: " + name, ""));
    }

    private static String line(StudySession session) {
        String link = session.link().map(it -> " " + it).orElse("");
        return session.minutes() + " min, " + session.kind().id() + ": " + session.title() + link;
    }
}
