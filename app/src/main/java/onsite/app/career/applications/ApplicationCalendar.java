package onsite.app.career.applications;

import java.time.Instant;
import onsite.app.platform.html.CalendarFile;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.Appointment;
import onsite.career.application.FollowUp;
import onsite.career.application.TrackedApplication;

/// Exports each application's upcoming events as iCalendar.
final class ApplicationCalendar {
    private ApplicationCalendar() {}

    static String of(ApplicationBoard board, int revision, Instant now) {
        var calendar = new CalendarFile("Applications", revision, now);
        for (TrackedApplication application : board.all()) {
            for (var event : board.events(application).entrySet()) {
                int number = event.getKey();
                FollowUp next = event.getValue();
                String id = "application-" + application.id() + (number == 1 ? "" : "-" + number);
                String why = whyOnItsDay(board, next);
                next.time()
                        .ifPresentOrElse(
                                time -> calendar.add(
                                        id,
                                        next.on().atTime(time),
                                        next.title(),
                                        why,
                                        next.is(Appointment.Kind.INTERVIEW)),
                                () -> calendar.add(id, next.on(), next.title(), why));
            }
        }
        return calendar.text();
    }

    /// Words the description as of the event's date, when "tomorrow" has become "today".
    private static String whyOnItsDay(ApplicationBoard board, FollowUp next) {
        return board.on(next.on()).followUps(next.application()).stream()
                .filter(each ->
                        each.title().equals(next.title()) && each.appointment().equals(next.appointment()))
                .map(FollowUp::why)
                .findFirst()
                .orElse("");
    }
}
